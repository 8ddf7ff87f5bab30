<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gossip:compare-remote-clock" tests="9" failures="1" errors="0" skipped="5" time="2.900">
  <testsuite name="gossip:compare-remote-clock" tests="9" failures="1" errors="0" skipped="5" time="2.900">
    <properties>
      <property name="seed" value="257697922044578560"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-072545-gossip-compare-remote-clock-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/gossip-compare-remote-clock"/>
    </properties>
    <testcase classname="gossip:compare-remote-clock.membership" name="experiment (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="2.900">
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="fd.accuracy (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="fd.completeness (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="fd.freshness (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="conv.one-leader (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
      <failure type="different-leaders" message="n5 named the leader n1, and then n2 named n2, although the connected members (n1, n2, n3, n4, n5) had been the same for at least 2s.">n5 named the leader n1, and then n2 named n2, although the connected members (n1, n2, n3, n4, n5) had been the same for at least 2s.
   2.500  f2  clock.step n2 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   2.600  n5  view: leader n1, alive [n1, n2, n3, n4, n5]
   2.800  n2  view: leader n2, alive [n1, n2, n3, n4, n5]  ◄ another leader
report: docs/examples/gossip-compare-remote-clock/report.html
again:
./faultline run docs/examples/gossip-compare-remote-clock</failure>
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="own.one-per-epoch (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="own.epoch-order (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="live.progress (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="gossip:compare-remote-clock.membership" name="node.no-crash (seed 257697922044578560, 20261225-072545-gossip-compare-remote-clock-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
