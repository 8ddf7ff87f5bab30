/**
 * PostgreSQL, CockroachDB and YugabyteDB in containers, with transactions by JDBC. Start with
 * {@link dev.faultline.targets.postgres.PostgresTarget}.
 */
@NullMarked
package dev.faultline.targets.postgres;

import org.jspecify.annotations.NullMarked;
