<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kubernetes" tests="3" failures="0" errors="0" skipped="0" time="11.122">
  <testsuite name="kubernetes" tests="3" failures="0" errors="0" skipped="0" time="11.122">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="kubernetes-cached-reads-control-1"/>
      <property name="again" value="./faultline run docs/examples/kubernetes-cached-reads-control"/>
    </properties>
    <testcase classname="kubernetes.cas-register" name="experiment (seed 1, kubernetes-cached-reads-control-1)" time="11.122">
    </testcase>
    <testcase classname="kubernetes.cas-register" name="linearizable (seed 1, kubernetes-cached-reads-control-1)" time="0.000">
    </testcase>
    <testcase classname="kubernetes.cas-register" name="node.no-crash (seed 1, kubernetes-cached-reads-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
