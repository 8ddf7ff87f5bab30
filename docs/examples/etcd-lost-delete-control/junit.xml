<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd" tests="7" failures="0" errors="0" skipped="0" time="15.310">
  <testsuite name="etcd" tests="7" failures="0" errors="0" skipped="0" time="15.310">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="etcd-lost-delete-control-1"/>
      <property name="again" value="./faultline run docs/examples/etcd-lost-delete-control"/>
    </properties>
    <testcase classname="etcd.watch" name="experiment (seed 1, etcd-lost-delete-control-1)" time="15.310">
    </testcase>
    <testcase classname="etcd.watch" name="watch.no-gap (seed 1, etcd-lost-delete-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.order (seed 1, etcd-lost-delete-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.faithful (seed 1, etcd-lost-delete-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.revisions (seed 1, etcd-lost-delete-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.compaction (seed 1, etcd-lost-delete-control-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="node.no-crash (seed 1, etcd-lost-delete-control-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
