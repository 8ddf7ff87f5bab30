<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="urls:refcount-race" tests="5" failures="2" errors="0" skipped="1" time="0.505">
  <testsuite name="urls:refcount-race" tests="5" failures="2" errors="0" skipped="1" time="0.505">
    <properties>
      <property name="seed" value="5406194781107343856"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191423-urls-refcount-race-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/urls-refcount-race"/>
    </properties>
    <testcase classname="urls:refcount-race.chunks" name="experiment (seed 5406194781107343856, 20261225-191423-urls-refcount-race-2-replay-sim)" time="0.505">
    </testcase>
    <testcase classname="urls:refcount-race.chunks" name="chunks.intact (seed 5406194781107343856, 20261225-191423-urls-refcount-race-2-replay-sim)" time="0.000">
      <failure type="missing-chunk" message="Object x3 refers to a chunk that is gone.">Object x3 refers to a chunk that is gone.
   0.200  index  write x3 [&quot;shared1&quot;,&quot;own12&quot;] ok
   0.500  index  read x3 → [null,&quot;own12&quot;]  ◄ not what was written
report: docs/examples/urls-refcount-race/report.html
again:
./faultline run docs/examples/urls-refcount-race</failure>
    </testcase>
    <testcase classname="urls:refcount-race.chunks" name="linearizable (seed 5406194781107343856, 20261225-191423-urls-refcount-race-2-replay-sim)" time="0.000">
      <failure type="no-order" message="On x3, c1 read [null,&quot;own12&quot;] at index, which nobody had written by then.">On x3, c1 read [null,&quot;own12&quot;] at index, which nobody had written by then.
   0.500  c1  read x3 → [null,&quot;own12&quot;], at index  ◄ nothing before it explains this
report: docs/examples/urls-refcount-race/report.html
again:
./faultline run docs/examples/urls-refcount-race</failure>
    </testcase>
    <testcase classname="urls:refcount-race.chunks" name="chunks.collected (seed 5406194781107343856, 20261225-191423-urls-refcount-race-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="urls:refcount-race.chunks" name="node.no-crash (seed 5406194781107343856, 20261225-191423-urls-refcount-race-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
