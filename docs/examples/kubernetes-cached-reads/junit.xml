<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kubernetes" tests="3" failures="1" errors="0" skipped="0" time="10.196">
  <testsuite name="kubernetes" tests="3" failures="1" errors="0" skipped="0" time="10.196">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="kubernetes-cached-reads-1"/>
      <property name="again" value="./faultline run docs/examples/kubernetes-cached-reads"/>
    </properties>
    <testcase classname="kubernetes.cas-register" name="experiment (seed 1, kubernetes-cached-reads-1)" time="10.196">
    </testcase>
    <testcase classname="kubernetes.cas-register" name="linearizable (seed 1, kubernetes-cached-reads-1)" time="0.000">
      <failure type="no-order" message="On x6, c6 read 49 at k3, 11 ms after c1 had replaced 49 by 68 at k1; 49 had been there only before.">On x6, c6 read 49 at k3, 11 ms after c1 had replaced 49 by 68 at k1; 49 had been there only before.
   2.508  c3  cas x6 [45,49], ok, at k3
   3.028  f1  partition k3 | k1, k2  ··············▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   3.519  c1  cas x6 [49,68], ok, at k1
   3.622  c6  read x6 → 49, at k3  ◄ fits no order
report: docs/examples/kubernetes-cached-reads/report.html
again:
./faultline run docs/examples/kubernetes-cached-reads</failure>
    </testcase>
    <testcase classname="kubernetes.cas-register" name="node.no-crash (seed 1, kubernetes-cached-reads-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
