<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="hlc:wall-clock-lww" tests="10" failures="6" errors="0" skipped="0" time="4.003">
  <testsuite name="hlc:wall-clock-lww" tests="10" failures="6" errors="0" skipped="0" time="4.003">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-071006-hlc-wall-clock-lww"/>
      <property name="again" value="./faultline run docs/examples/hlc-wall-clock-lww"/>
    </properties>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="experiment (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="4.003">
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="mvcc.no-lost-write (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
      <failure type="older-write-wins" message="k2 = 53 was written after k2 = 49 and acknowledged, but got no higher timestamp, so a later read still returned 49.">k2 = 53 was written after k2 = 49 and acknowledged, but got no higher timestamp, so a later read still returned 49.
   1.000  f1  clock.step n1 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   1.548  n1  put k2 = 49 at [1767225601848,0]
   1.676  n2  put k2 = 53 at [1767225601676,0]    ◄ its context includes the write of 49
   1.970  n2  get at [1767225601970,0] → k2 = 49  ◄ the write of 53 is lost
report: docs/examples/hlc-wall-clock-lww/report.html
again:
./faultline run docs/examples/hlc-wall-clock-lww</failure>
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="mvcc.causal (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
      <failure type="stale-read" message="A read with the context [1767225602687,0], which includes k2 = 71 at [1767225602551,0], returned k2 = 60 at [1767225602194,0].">A read with the context [1767225602687,0], which includes k2 = 71 at [1767225602551,0], returned k2 = 60 at [1767225602194,0].
   1.000  f1  clock.step n1 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   2.251  n1  put k2 = 71 at [1767225602551,0]
   2.424  n3  get at [1767225602424,0] → k2 = 60  ◄ lacks the write of 71
report: docs/examples/hlc-wall-clock-lww/report.html
again:
./faultline run docs/examples/hlc-wall-clock-lww</failure>
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="mvcc.snapshot (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
      <failure type="not-a-prefix" message="A read at [1767225601701,0] returned k1 = 31 at [1767225601319,0], but the newest version up to that timestamp is k1 = 47 at [1767225601508,0].">A read at [1767225601701,0] returned k1 = 31 at [1767225601319,0], but the newest version up to that timestamp is k1 = 47 at [1767225601508,0].
   1.000  f1  clock.step n1 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   1.401  n1  get at [1767225601701,0] → k1 = 31
   1.508  n3  put k1 = 47 at [1767225601508,0]  ◄ belongs to the snapshot
report: docs/examples/hlc-wall-clock-lww/report.html
again:
./faultline run docs/examples/hlc-wall-clock-lww</failure>
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="hlc.monotonic (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
      <failure type="not-increasing" message="n1 issued the timestamp [1767225604165,0], and then issued [1767225603901,0], which is not higher.">n1 issued the timestamp [1767225604165,0], and then issued [1767225603901,0], which is not higher.
   1.000  f1  clock.step n1 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒··
   3.865  n1  issues [1767225604165,0]
   3.900  f1  clock.step n1 (node) ends
   3.902  n1  receives [1767225604165,0], issues [1767225603901,0]  ◄ its time is lower by 264
report: docs/examples/hlc-wall-clock-lww/report.html
again:
./faultline run docs/examples/hlc-wall-clock-lww</failure>
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="hlc.causal (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
      <failure type="receive-not-after-send" message="n3 received a message with the timestamp [1767225601350,0] and then issued [1767225601051,0], which is not higher.">n3 received a message with the timestamp [1767225601350,0] and then issued [1767225601051,0], which is not higher.
 1.000000  f1  clock.step n1 (node)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
 1.050041  n1  receives [1767225600860,0], issues [1767225601350,0]
 1.051025  n3  receives [1767225601350,0], issues [1767225601051,0]  ◄ its time is lower by 299
report: docs/examples/hlc-wall-clock-lww/report.html
again:
./faultline run docs/examples/hlc-wall-clock-lww</failure>
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="hlc.physical-time (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
      <failure type="behind" message="n3 issued the timestamp [1767225601051,0], but the highest time that it knew of was 1767225601350; its physical clock read 1767225601051.">n3 issued the timestamp [1767225601051,0], but the highest time that it knew of was 1767225601350; its physical clock read 1767225601051.
   0.941  n3  receives [1767225600903,0], issues [1767225600940,0]
   1.000  f1  clock.step n1 (node)  ················▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   1.051  n3  receives [1767225601350,0], issues [1767225601051,0]  ◄ behind by 299
report: docs/examples/hlc-wall-clock-lww/report.html
again:
./faultline run docs/examples/hlc-wall-clock-lww</failure>
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="hlc.encoding (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="hlc.max-offset (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
    </testcase>
    <testcase classname="hlc:wall-clock-lww.mvcc" name="node.no-crash (seed 1, 20261225-071006-hlc-wall-clock-lww)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
