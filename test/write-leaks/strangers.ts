import { randomUUID } from 'node:crypto';
import { sha256 } from '#kit/base/ids.ts';
import { nobody, type Role, roles, type Viewer } from '#kit/context/viewer.ts';
import type { Connection } from '#kit/db/connection.ts';
import type { Gate } from '#kit/http/route.ts';

export interface Stranger {
  /** One role in another organisation; `colleague` holds, in the owner's own, every role that the route does not admit. */
  readonly who: Role | 'colleague' | 'nobody';
  readonly cookie: string;
  /** The ids that mark a row as this stranger's own. */
  readonly owns: readonly string[];
}

const organisationKinds: Readonly<Record<Role, string>> = {
  territory_lead: 'territory',
  territory_editor: 'territory',
  territory_writer: 'territory',
  council_secretariat: 'council',
  council_president: 'council',
  council_member: 'council',
  programme_office: 'programme_office',
  expert: 'jury',
  deciding_authority: 'ministry',
  operator: 'operator',
  fund_manager: 'fund_manager',
  auditor: 'audit',
  beneficiary: 'applicant',
  administrator: 'instance',
  company_manager: 'company',
  company_member: 'company',
};

/** Creates, already signed in, everybody who will send the owner's form. Together they hold every role. */
export async function addStrangers(connection: Connection, gate: Gate, owner: Viewer): Promise<Stranger[]> {
  const statements: string[] = [];
  const person = (who: Stranger['who'], organisation: string, held: readonly Role[]): Stranger => {
    const [id, token] = [randomUUID(), randomUUID()];
    const mandates = held.map(() => randomUUID());
    statements.push(
      `insert into people.person (id, name, email, standing, created_at) values ('${id}', 'Tiers', '${id}@exemple.invalid', 'user', now())`,
      ...held.map(
        (
          role,
          rank,
        ) => `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
        values ('${mandates[rank]}', '${id}', '${organisation}', '${role}', '2000-01-01', 'test')`,
      ),
      `insert into people.session (token_hash, person_id, mandate_id, created_at, expires_at)
       select '${sha256(token)}', person_id, id, now(), '2100-01-01' from people.mandate where person_id = '${id}' limit 1`,
    );
    return {
      who,
      cookie: `totem_session=${token}`,
      owns: who === 'colleague' ? [id] : [id, organisation, ...mandates],
    };
  };
  const strangers: Stranger[] = [{ who: 'nobody', cookie: '', owns: [] }];
  for (const role of roles.filter((one) => admits(gate, one))) {
    const [id, kind] = [randomUUID(), organisationKinds[role]];
    statements.push(
      `insert into people.organisation (id, slug, name, kind) values ('${id}', '${id}', 'Tiers ${role}', '${kind}')`,
    );
    // Without an assembly, a council's form would be refused before anybody asked whose record it names.
    if (kind === 'council')
      statements.push(`insert into council.assembly select (jsonb_populate_record(a, '${JSON.stringify({ id, slug: id, organisation_id: id })}')).*
        from council.assembly a where organisation_id::text = '${owner.acting?.organisationId}' limit 1`);
    strangers.push(person(role, id, [role]));
  }
  const refused = roles.filter((one) => !admits(gate, one));
  if (owner.acting && refused.length > 0)
    strangers.push(person('colleague', owner.acting.organisationId, refused));
  await connection.exec(statements.join(';'));
  return strangers;
}

function admits(gate: Gate, role: Role): boolean {
  const acting = { id: 'm', role, organisationId: 'o', organisationSlug: 'o', organisationName: 'O' };
  return gate.kind !== 'permission' || gate.admits({ ...nobody, personId: 'p', acting, mandates: [acting] });
}
