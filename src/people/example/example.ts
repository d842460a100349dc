import { readFile } from 'node:fs/promises';
import { chainedRows } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { nobody, type Role, type Viewer } from '#kit/context/viewer.ts';
import { listOrganisations } from '../core/organisations.queries.ts';
import type { InstitutionalFunction, OrganisationKind } from '../core/roles.rules.ts';
import type { FactSource, PeopleTables } from '../core/tables.ts';
import { saveEntry } from '../functions/actions.ts';
import { type Granted, grantEvent, type NewGrant, storeGrants } from '../mandates/mandates.actions.ts';
import { addOrganisation } from '../mandates/organisations.actions.ts';

interface ExampleMandate {
  readonly key: string;
  /** The holder's key, where it differs from the mandate's. */
  readonly person?: string;
  readonly name: string;
  readonly organisation: string;
  readonly role: Role;
}

interface PeopleFile {
  readonly mandatesFrom: string;
  readonly organisations: readonly { slug: string; name: string; kind: OrganisationKind }[];
  readonly people: readonly ExampleMandate[];
  readonly council: { organisation: string; seats: number };
  readonly sources: Readonly<Record<string, FactSource>>;
  readonly functions: readonly {
    organisation: string;
    function: InstitutionalFunction;
    of: string | null;
    source: string;
  }[];
  readonly publicRoles: readonly {
    key: string;
    person: string;
    name: string;
    organisation: string;
    title: Said;
    starts: string | null;
    attested: string;
    source: string;
  }[];
}

const organisationId = (slug: string): string => exampleId(`organisation/${slug}`);

const administrator: Viewer = {
  ...nobody,
  acting: {
    id: 'example',
    role: 'administrator',
    organisationId: organisationId('instance'),
    organisationSlug: 'instance',
    organisationName: '',
  },
};

/**
 * Loads `example/people.json` through the actions that the forms use. Ids are
 * `exampleId('organisation/<slug>' | 'person/<key>' | 'mandate/<key>')`. Answers the rows added, 0 when loaded before.
 */
export async function loadPeopleExample(ctx: Ctx): Promise<number> {
  // This entry is written last, so an interrupted load resumes.
  const loaded = { event: 'example.loaded', subject: 'people/example' };
  if ((await chainedRows(ctx, { subject: loaded.subject, events: [loaded.event] })).length > 0) return 0;
  const file = JSON.parse(
    await readFile(new URL('../../../example/people.json', import.meta.url), 'utf8'),
  ) as PeopleFile;
  const rows = (await addAccounts(ctx, file)) + (await addFunctions(ctx, file));
  await record(ctx, loaded, async () => ok(null));
  return rows;
}

async function addAccounts(ctx: Ctx, file: PeopleFile): Promise<number> {
  const stored = new Set((await listOrganisations(ctx)).map((one) => one.id));
  for (const { slug, name, kind } of file.organisations) {
    const id = organisationId(slug);
    if (!stored.has(id))
      check(await addOrganisation(ctx, administrator, { name, kind, first: null }, null, { id, slug }));
  }
  const mandates = [...file.people, ...councilMandates(file.council)];
  const granted = await findMandates(ctx);
  // One transaction: a commit for each of the council's seats would lengthen the first start.
  const done = await record<Granted[], 'ROLE_DOES_NOT_FIT'>(
    ctx,
    (all) => all.map(grantEvent),
    async (tx) => {
      const all: Granted[] = [];
      for (const one of mandates.filter(({ key }) => !granted.has(exampleId(`mandate/${key}`)))) {
        const grants = [grantOf(one, file.mandatesFrom)];
        const stored = await storeGrants(tx, administrator, { grants, notice: null }, ctx.now());
        if (!stored.ok) return stored;
        all.push(...stored.value);
      }
      return ok(all);
    },
  );
  check(done);
  const people = new Set(mandates.map(({ key, person = key }) => person));
  return file.organisations.length + people.size + mandates.length;
}

async function findMandates({ db }: Ctx): Promise<Set<string>> {
  const rows = await db.withTables<PeopleTables>().selectFrom('people.mandate').select('id').execute();
  return new Set(rows.map((row) => row.id));
}

function grantOf(
  { key, person = key, name, organisation, role }: ExampleMandate,
  startsOn: string,
): NewGrant {
  return {
    name,
    email: `${person}@exemple.invalid`,
    role,
    organisationId: organisationId(organisation),
    startsOn,
    endsOn: null,
    fictitious: { personId: exampleId(`person/${person}`), mandateId: exampleId(`mandate/${key}`) },
  };
}

/** One numbered member per seat; the first also presides. */
function councilMandates({ organisation, seats }: PeopleFile['council']): ExampleMandate[] {
  const member = (seat: number): ExampleMandate => ({
    key: `council-member-${seat}`,
    person: `council-seat-${seat}`,
    name: `Siège ${seat} (fictif)`,
    organisation,
    role: 'council_member',
  });
  return [
    { ...member(1), key: 'council-president', role: 'council_president' },
    ...Array.from({ length: seats }, (_, index) => member(index + 1)),
  ];
}

async function addFunctions(ctx: Ctx, file: PeopleFile): Promise<number> {
  const sourceOf = (key: string): FactSource =>
    present(file.sources[key], `people.json has no source ${key}`);
  for (const one of file.functions) {
    const entry = {
      id: exampleId(`function/${one.organisation}/${one.function}`),
      organisationId: organisationId(one.organisation),
      function: one.function,
      ofOrganisationId: one.of && organisationId(one.of),
      starts: null,
      ends: null,
      source: sourceOf(one.source),
    };
    check(await saveEntry(ctx, entry, entry.id));
  }
  for (const one of file.publicRoles) {
    const role = {
      ...one,
      id: exampleId(`public-role/${one.key}`),
      personId: exampleId(`person/${one.person}`),
      organisationId: organisationId(one.organisation),
      ends: null,
      source: sourceOf(one.source),
    };
    check(await saveEntry(ctx, role, role.id));
  }
  return (
    file.functions.length + file.publicRoles.length + new Set(file.publicRoles.map((one) => one.person)).size
  );
}

function check(done: Result<unknown, string | { readonly code: string }>): void {
  if (done.ok) return;
  const codes = done.refusals.map((one) => (typeof one === 'string' ? one : one.code));
  if (!codes.includes('ALREADY_DONE'))
    throw new Error(`example/people.json was refused: ${codes.join(', ')}`);
}
