<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="ledger:dual-write-no-outbox" tests="8" failures="1" errors="0" skipped="3" time="3.701">
  <testsuite name="ledger:dual-write-no-outbox" tests="8" failures="1" errors="0" skipped="3" time="3.701">
    <properties>
      <property name="seed" value="3062240670154960773"/>
      <property name="environment" value="sim"/>
      <property name="run" value="r1-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/ledger-dual-write-no-outbox"/>
    </properties>
    <testcase classname="ledger:dual-write-no-outbox.events" name="experiment (seed 3062240670154960773, r1-replay-sim)" time="3.701">
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="events.versions (seed 3062240670154960773, r1-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="events.state (seed 3062240670154960773, r1-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="projection.faithful (seed 3062240670154960773, r1-replay-sim)" time="0.000">
      <failure type="not-the-fold" message="A view at position 10 shows {&quot;a3&quot;:239}, and the log makes {&quot;a3&quot;:584} of it.">A view at position 10 shows {&quot;a3&quot;:239}, and the log makes {&quot;a3&quot;:584} of it.
   3.700  view1  query → {&quot;position&quot;:10,&quot;state&quot;:{&quot;a3&quot;:239}}
report: docs/examples/ledger-dual-write-no-outbox/report.html
again:
./faultline run docs/examples/ledger-dual-write-no-outbox</failure>
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="projection.position (seed 3062240670154960773, r1-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="projection.current (seed 3062240670154960773, r1-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="live.progress (seed 3062240670154960773, r1-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="ledger:dual-write-no-outbox.events" name="node.no-crash (seed 3062240670154960773, r1-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
