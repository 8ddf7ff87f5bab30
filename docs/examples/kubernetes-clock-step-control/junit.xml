<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="kubernetes" tests="3" failures="0" errors="0" skipped="0" time="21.201">
  <testsuite name="kubernetes" tests="3" failures="0" errors="0" skipped="0" time="21.201">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="kubernetes-clock-step-control-1"/>
      <property name="again" value="./faultline run docs/examples/kubernetes-clock-step-control"/>
    </properties>
    <testcase classname="kubernetes.locked-counter" name="experiment (seed 1, kubernetes-clock-step-control-1)" time="21.201">
    </testcase>
    <testcase classname="kubernetes.locked-counter" name="counter.no-lost-update (seed 1, kubernetes-clock-step-control-1)" time="0.000">
    </testcase>
    <testcase classname="kubernetes.locked-counter" name="node.no-crash (seed 1, kubernetes-clock-step-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
