<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd" tests="6" failures="0" errors="0" skipped="0" time="25.356">
  <testsuite name="etcd" tests="6" failures="0" errors="0" skipped="0" time="25.356">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="etcd-watch-backwards-control-1"/>
      <property name="again" value="./faultline run docs/examples/etcd-watch-backwards-control"/>
    </properties>
    <testcase classname="etcd.watch" name="experiment (seed 1, etcd-watch-backwards-control-1)" time="25.356">
    </testcase>
    <testcase classname="etcd.watch" name="watch.no-gap (seed 1, etcd-watch-backwards-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.order (seed 1, etcd-watch-backwards-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.faithful (seed 1, etcd-watch-backwards-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.revisions (seed 1, etcd-watch-backwards-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="node.no-crash (seed 1, etcd-watch-backwards-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
