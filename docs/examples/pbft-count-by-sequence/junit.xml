<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="pbft:count-by-sequence" tests="8" failures="1" errors="0" skipped="0" time="6.025">
  <testsuite name="pbft:count-by-sequence" tests="8" failures="1" errors="0" skipped="0" time="6.025">
    <properties>
      <property name="seed" value="1"/>
      <property name="environment" value="sim"/>
      <property name="run" value="20261225-072254-pbft-count-by-sequence"/>
      <property name="again" value="./faultline run docs/examples/pbft-count-by-sequence"/>
    </properties>
    <testcase classname="pbft:count-by-sequence.register" name="experiment (seed 1, 20261225-072254-pbft-count-by-sequence)" time="6.025">
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="linearizable (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="bft.agreement (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
      <failure type="two-requests" message="At sequence number 15, r2 executed request g2/c4#1 (read x2) and r4 executed request g2/c4#2 (write x1 5); neither is Byzantine.">At sequence number 15, r2 executed request g2/c4#1 (read x2) and r4 executed request g2/c4#2 (write x1 5); neither is Byzantine.
   2.000  f1  byzantine.equivocate r1 (internal)  ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒
   2.021  r2  executed no. 15: request g2/c4#1 (read x2)
   2.197  r4  executed no. 15: request g2/c4#2 (write x1 5)  ◄ another request at this number
report: docs/examples/pbft-count-by-sequence/report.html
again:
./faultline run docs/examples/pbft-count-by-sequence</failure>
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="bft.at-most-once (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="bft.signed-requests (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="bft.reply-quorum (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="live.progress (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
    </testcase>
    <testcase classname="pbft:count-by-sequence.register" name="node.no-crash (seed 1, 20261225-072254-pbft-count-by-sequence)" time="0.000">
    </testcase>
  </testsuite>
</testsuites>
