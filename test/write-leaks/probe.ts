import { TrieRouter } from 'hono/router/trie-router';
import { type AppParts, createApp } from '#app/app.ts';
import { routes } from '#app/routes.ts';
import { scopedPath, scopeKindOf, scopeKindOfMandate, splitScope } from '#kit/context/scope.ts';
import { nobody, type Role, type Viewer } from '#kit/context/viewer.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import type { Route } from '#kit/http/route.ts';
import { createLive } from '#kit/live/live.ts';
import { findViewers } from '#people/public.ts';
import { borrowed } from '../harness/test-database.ts';
import type { SentForm } from '../harness/visitor.ts';
import { type Changes, changesOf } from './changes.ts';
import { checkForm, type FormChecks } from './form-checks.ts';
import { omitHiddenFields } from './hidden-fields.ts';
import { recordProbe, wasProbedBefore } from './recorded.ts';
import { addStrangers, type Stranger } from './strangers.ts';

/** One form that writes when its owner sends it, and what happened when others did. */
export interface Probe {
  readonly route: string;
  /** Its `formKey`, and the story that sent it. */
  readonly key: string;
  readonly story: string;
  readonly ownerRoles: readonly Role[];
  readonly attempts: readonly Attempt[];
  /** Absent unless the run includes `forms.test.ts`. */
  readonly checks: FormChecks | undefined;
}

export interface Attempt {
  readonly who: Stranger['who'];
  readonly path: string;
  readonly status: number;
  /** Every table written. */
  readonly wrote: readonly string[];
  /** Tables in which somebody else's row was updated or deleted. */
  readonly altered: readonly string[];
  /** Columns of new rows that point to the same record as the owner's new rows do. */
  readonly shares: readonly string[];
  /** Whether a changed row names the sender or their organisation. */
  readonly own: boolean;
}

const uuids = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
const router = new TrieRouter<Route>();
for (const route of routes) router.add(route.method, route.path, route);
const probed = new Set<string>();

function routeOf({ url }: SentForm): { path: string; route: Route | undefined } {
  const { path } = splitScope(url.pathname.replace(/^\/en(?=\/)/, ''));
  return { path, route: router.match('POST', path)[0][0]?.[0] };
}

/** Forms with the same key are tried once. Null for a form that is not tried. */
function formKey(form: SentForm): string | null {
  const { route } = routeOf(form);
  // Some routes do several things, chosen by the button pressed.
  const act = form.body
    .get('act')
    ?.toString()
    .match(/^[a-z_]+/);
  return route && !route.open ? `${route.path} ${act}` : null;
}

/** Tries a form that a story is about to send, leaves the database as it was, and records the result. */
export async function probe(
  parts: AppParts,
  source: ConnectionSource,
  form: SentForm,
  story: string,
): Promise<void> {
  const { path, route } = routeOf(form);
  const key = formKey(form);
  if (!route || !key || probed.has(key) || wasProbedBefore(key, story)) return;
  // Held throughout: the story's other requests wait.
  const connection = await source.acquire();
  await connection.exec('savepoint probe');
  try {
    const fresh = (): AppParts => ({
      ...parts,
      // It reads through the story's database, whose connection is held here.
      hostingProblems: undefined,
      // The count of a secret vote is rolled back, so its key must stay.
      files: { ...parts.files, keys: { ...parts.files.keys, remove: async () => {} } },
      live: createLive(),
      database: openDatabase(borrowed(source, connection), { sandbox: true }),
    });
    const send = sender(connection, fresh);
    const control = await send(form);
    if (control.status >= 400 || control.added.length + control.removed.length === 0) return;
    probed.add(key);
    const token = /totem_session=([^;]+)/.exec(form.cookie)?.[1] ?? '';
    const owner =
      (await findViewers({ db: readOnly(fresh().database), now: parts.now }, [token])).get(token) ?? nobody;
    const attempts: Attempt[] = [];
    for (const stranger of await addStrangers(connection, route.gate, owner))
      for (const address of addressesOf(path, owner, stranger)) {
        const sent = await send({
          ...form,
          url: new URL(address + form.url.search, form.url),
          cookie: stranger.cookie,
        });
        attempts.push({
          who: stranger.who,
          path: address,
          status: sent.status,
          ...summary(sent, control, stranger),
        });
      }
    const checks = process.env['TOTEM_TEST_FORM_CHECKS']
      ? await checkForm(
          connection,
          () => createApp(fresh()),
          route,
          form,
          (markup) => omitHiddenFields(send, form, markup, control),
        )
      : undefined;
    const ownerRoles = owner.mandates.map((one) => one.role);
    recordProbe({ route: route.path, key, story, ownerRoles, attempts, checks });
  } finally {
    await connection.exec('rollback to savepoint probe; release savepoint probe');
    source.release(connection);
  }
}

/** Sends to a second copy of the program, replaced after each write: its caches must not outlive a rollback. */
function sender(
  connection: Connection,
  fresh: () => AppParts,
): (form: SentForm) => Promise<Changes & { status: number }> {
  let parts = fresh();
  let app: ReturnType<typeof createApp> | null = null;
  return async ({ url, body, cookie }) => {
    let status = 0;
    const changes = await changesOf(connection, async () => {
      app ??= createApp(parts);
      status = (await app(new Request(url, { method: 'POST', body, headers: { cookie } }))).status;
    });
    if (changes.added.length + changes.removed.length > 0) [parts, app] = [fresh(), null];
    return { ...changes, status };
  };
}

/** The bare address and, where it can take one, the owner's prefix and the stranger's. */
function addressesOf(path: string, owner: Viewer, stranger: Stranger): string[] {
  const kind = scopeKindOf(path);
  if (!kind) return [path];
  const slugs = [
    owner.mandates.find((one) => scopeKindOfMandate(one) === kind)?.organisationSlug,
    stranger.owns[1],
  ];
  return [path, ...slugs.flatMap((slug) => (slug ? scopedPath(kind, { slug, main: false }, path) : []))];
}

function summary(
  sent: Changes,
  control: Changes,
  { owns }: Stranger,
): Omit<Attempt, 'who' | 'path' | 'status'> {
  const isOwn = ({ json }: { json: string }): boolean => owns.some((id) => json.includes(id));
  const isData = ({ table }: { table: string }): boolean => !table.startsWith('journal.');
  const ownersIds = new Set(control.added.filter(isData).flatMap(({ json }) => json.match(uuids) ?? []));
  const shares = sent.added.filter(isData).flatMap(({ table, json }) =>
    Object.entries(JSON.parse(json))
      .filter(([, value]) =>
        JSON.stringify(value)
          .match(uuids)
          ?.some((id) => ownersIds.has(id)),
      )
      .map(([column]) => `${table}.${column}`),
  );
  return {
    wrote: [...new Set([...sent.added, ...sent.removed].map((row) => row.table))],
    altered: [...new Set(sent.removed.filter((row) => isData(row) && !isOwn(row)).map((row) => row.table))],
    shares: [...new Set(shares)],
    own: [...sent.added, ...sent.removed].filter(isData).some(isOwn),
  };
}
