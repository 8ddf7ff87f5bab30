#!/usr/bin/env node
// echo. Broken: cuts texts off after 14 characters.
"use strict";

const { BROKEN, node } = require("./node");

node.on("echo", ({ echo }) => ({ echo: BROKEN ? echo.slice(0, 14) : echo }));
node.run();
