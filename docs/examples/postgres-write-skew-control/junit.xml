<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="postgres" tests="3" failures="0" errors="0" skipped="0" time="5.126">
  <testsuite name="postgres" tests="3" failures="0" errors="0" skipped="0" time="5.126">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="postgres-write-skew-control-1"/>
      <property name="again" value="./faultline run docs/examples/postgres-write-skew-control"/>
    </properties>
    <testcase classname="postgres.write-skew" name="experiment (seed 1, postgres-write-skew-control-1)" time="5.126">
    </testcase>
    <testcase classname="postgres.write-skew" name="isolation (seed 1, postgres-write-skew-control-1)" time="0.000">
    </testcase>
    <testcase classname="postgres.write-skew" name="node.no-crash (seed 1, postgres-write-skew-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
