<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd" tests="6" failures="1" errors="0" skipped="0" time="25.431">
  <testsuite name="etcd" tests="6" failures="1" errors="0" skipped="0" time="25.431">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="containers"/>
      <property name="run" value="etcd-watch-backwards-1"/>
      <property name="again" value="./faultline run docs/examples/etcd-watch-backwards"/>
    </properties>
    <testcase classname="etcd.watch" name="experiment (seed 1, etcd-watch-backwards-1)" time="25.431">
    </testcase>
    <testcase classname="etcd.watch" name="watch.no-gap (seed 1, etcd-watch-backwards-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.order (seed 1, etcd-watch-backwards-1)" time="0.000">
      <failure type="backwards" message="A watch went back in time: it had reached revision 178, and went on with revision 2.">A watch went back in time: it had reached revision 178, and went on with revision 2.
   3.013  f1  partition e3 | e1, e2  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒·······
   3.166  e3  watch {&quot;from&quot;:177} → {&quot;events&quot;:[[177,&quot;w1&quot;,176],[178,&quot;w1&quot;,177]],&quot;from&quot;:177,&quot;next&quot;:179}
   9.003  f2  kill e1 (server)       ···············▒▒▒▒···········
   9.020  f3  kill e2 (server)       ···············▒▒▒▒▒··········
  10.841  f2  kill e1 (server) ends
  11.172  f3  kill e2 (server) ends
  12.360  f1  partition e3 | e1, e2 ends
  15.057  e3  watch from 179 → revisions 2–541
report: docs/examples/etcd-watch-backwards/report.html
again:
./faultline run docs/examples/etcd-watch-backwards</failure>
    </testcase>
    <testcase classname="etcd.watch" name="watch.faithful (seed 1, etcd-watch-backwards-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="watch.revisions (seed 1, etcd-watch-backwards-1)" time="0.000">
    </testcase>
    <testcase classname="etcd.watch" name="node.no-crash (seed 1, etcd-watch-backwards-1)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
