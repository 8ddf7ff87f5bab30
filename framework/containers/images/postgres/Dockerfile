# PostgreSQL as Debian ships it (15 in bookworm). The empty cluster in /var/lib/postgresql/empty is
# copied by each server at its first start, which is much quicker than initdb. It trusts every
# client, since servers are reached only in the network of their run.
FROM debian:bookworm-slim
RUN mkdir -p /etc/postgresql-common/createcluster.d \
 && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/none.conf \
 && apt-get update --quiet=2 \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --quiet=2 --no-install-recommends postgresql-15 \
 && rm -rf /var/lib/apt/lists/*
ENV PATH=/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin:/sbin:/bin
RUN runuser -u postgres -- initdb --auth=trust --no-locale --encoding=UTF8 --wal-segsize=1 /var/lib/postgresql/empty \
 && echo 'host all all samenet trust' >>/var/lib/postgresql/empty/pg_hba.conf \
 && mkdir /var/lib/postgresql/data
EXPOSE 5432
