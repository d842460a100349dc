// Finds the PostgreSQL server that takes writes among the hosts of a DATABASE_URL.
import pg from 'pg';

/** A server that takes writes. `startedAt` changes when it restarts, or when a proxy leads to another one. */
export interface Primary {
  readonly url: string;
  readonly startedAt: string;
}

/** The server said nothing in time, where a stopped one refuses at once. */
export class NoAnswer extends Error {}

/** The primary answers, but holds commits back for a synchronous standby while none is connected. */
export class NoStandby extends Error {}

async function refuseBlockedCommits(client: pg.ClientBase): Promise<void> {
  const { rowCount } = await client.query(`select from pg_stat_activity
    where wait_event = 'SyncRep' and datname = current_database() and not exists (select from pg_stat_replication)`);
  if (rowCount) throw new NoStandby('commits wait for a synchronous standby, and none is connected');
}

/** One URL for each host of `postgresql://user@one:5432,two:5432/name`, a form that the driver does not read. */
export function urlsOf(url: string): string[] {
  const [, before, hosts, after] = /^([a-z]+:\/\/(?:[^/?#]*@)?)([^/?#@]*)(.*)$/is.exec(url) ?? [];
  return hosts?.includes(',') ? hosts.split(',').map((host) => `${before}${host}${after}`) : [url];
}

/** When this client's server started. Throws on a standby. */
export async function primaryStart(client: pg.ClientBase): Promise<string> {
  const { rows } = await client.query<{ started: string; standby: boolean }>(
    'select extract(epoch from pg_postmaster_start_time())::text as started, pg_is_in_recovery() as standby',
  );
  if (rows[0]?.standby !== false) throw new Error('the PostgreSQL server is a standby and takes no writes');
  return rows[0].started;
}

/** Counted in ticks: time during which this process was blocked is not held against the server. Clear the interval afterwards. */
export function afterLimit(limitMs: number, giveUp: (reason: NoAnswer) => void): NodeJS.Timeout {
  let ticks = 10;
  return setInterval(() => {
    if (--ticks === 0) giveUp(new NoAnswer(`PostgreSQL did not answer within ${limitMs / 1000} s`));
  }, limitMs / 10);
}

/** Asks every host on a new connection, and answers the first that takes writes. */
export async function findPrimary(url: string, limitMs: number): Promise<Primary> {
  const clients: pg.Client[] = [];
  const ask = async (one: string): Promise<Primary> => {
    const client = new pg.Client({ connectionString: one });
    clients.push(client.on('error', () => {}));
    await client.connect();
    await refuseBlockedCommits(client);
    return { url: one, startedAt: await primaryStart(client) };
  };
  const late = Promise.withResolvers<never>();
  const timer = afterLimit(limitMs, late.reject);
  try {
    return await Promise.race([Promise.any(urlsOf(url).map(ask)), late.promise]);
  } catch (error) {
    if (!(error instanceof AggregateError)) throw error;
    throw (
      error.errors.find((one) => one instanceof NoStandby || one instanceof pg.DatabaseError) ??
      error.errors[0]
    );
  } finally {
    clearInterval(timer);
    for (const client of clients) {
      client.end().catch(() => {});
      // A silent server would never close its side.
      setTimeout(() => cut(client), 1_000).unref();
    }
  }
}

/** Closes the socket without waiting for the server. What the client was doing fails with `reason`. */
export function cut(client: pg.Client, reason?: Error): void {
  client.connection.stream.destroy(reason);
}
