<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="cutover:backfill-overwrites" tests="9" failures="1" errors="0" skipped="1" time="0.731">
  <testsuite name="cutover:backfill-overwrites" tests="9" failures="1" errors="0" skipped="1" time="0.731">
    <properties>
      <property name="seed" value="-8523838715054517944"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-191638-cutover-backfill-overwrites-2-replay-sim"/>
      <property name="again" value="./faultline run docs/examples/cutover-backfill-overwrites"/>
    </properties>
    <testcase classname="cutover:backfill-overwrites.cutover" name="experiment (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.731">
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="own.epoch-order (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="own.one-per-epoch (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="own.one-shard (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="linearizable (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
      <failure type="no-order" message="On 0, c2 read 15 at r2, 26 ms after 2000000000 had been written at r2; 15 had been there only before.">On 0, c2 read 15 at r2, 26 ms after 2000000000 had been written at r2; 15 had been there only before.
   0.040  c2  write 0 15, ok, at r2
   0.700  c2  write 0 2000000000, ok, at r2
   0.728  c2  read 0 → 15, at r2  ◄ fits no order
report: docs/examples/cutover-backfill-overwrites/report.html
again:
./faultline run docs/examples/cutover-backfill-overwrites</failure>
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="own.scan (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
      <skipped message="nothing to examine"/>
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="live.available (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="live.progress (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
    </testcase>
    <testcase classname="cutover:backfill-overwrites.cutover" name="node.no-crash (seed -8523838715054517944, 20261225-191638-cutover-backfill-overwrites-2-replay-sim)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
