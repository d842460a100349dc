// On a member's page: the territory of this site whose own site it is.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { readTerritories } from '#label/public.ts';
import { hiddenFromDemo, invitedTeam, type Organisation } from '#people/public.ts';
import { type Member, membersPath } from '../model/member.rules.ts';
import { refusals } from '../model/messages.ts';
import { joinMember, separateSite } from './applicants.actions.ts';
import { applicantWords } from './applicants.messages.ts';
import { memberPath } from './list.page.tsx';
import { memberWords } from './messages.ts';
import { activeMembers, everyMember } from './queries.ts';

interface Linked {
  readonly member: Member;
  readonly territories: readonly Organisation[];
}

export async function localTerritories({ ctx }: Visit): Promise<Organisation[]> {
  const { all } = await readTerritories(ctx);
  return all
    .flatMap((one) => [one, ...one.merged])
    .map(({ id, slug, name }) => ({ id, slug, name, kind: 'territory' }));
}

export function territoryField(territories: readonly Organisation[]): FormField<Organisation> {
  return ask.one(applicantWords.territory, territories, ({ slug, name }) => ({ value: slug, label: name }), {
    kind: 'picker',
    hint: applicantWords.territoryHint,
  });
}

async function load(visit: Visit): Promise<Linked> {
  const id = await hiddenField(visit, 'id');
  const member = found((await everyMember(visit.ctx)).find((one) => one.id === id));
  return { member, territories: await localTerritories(visit) };
}

export const joinForm = fieldForm({
  load,
  fields: (_, { territories }) => ({ territory: territoryField(territories) }),
  form: ({ lang }, { member }) => ({
    path: membersPath,
    hidden: { act: 'join', id: member.id },
    button: { label: applicantWords.link[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { member }, { values, key }) => joinMember(ctx, member.id, values.territory.id, key),
  refusals,
  faultFields: { OTHER_APPLICANT: 'territory' },
  back: (_, { member }) => memberPath(member.id),
});

export const separateForm = fieldForm({
  load,
  form: ({ lang }, { member }) => ({
    path: membersPath,
    hidden: { act: 'separate', id: member.id },
    folded: applicantWords.separate[lang],
    intro: applicantWords.separateHint[lang],
    button: { label: applicantWords.separate[lang], kind: 'danger' },
  }),
  act: ({ ctx, site }, { member }, { key }) => separateSite(ctx, site, member, key),
  refusals,
  back: () => membersPath,
});

export function ApplicantLink({ visit, thing }: { visit: Visit; thing: Linked }): VNode | null {
  const { member, territories } = thing;
  if (member.kind !== 'instance' || territories.length === 0) return null;
  const w = inLang(applicantWords, visit.lang);
  const territory = territories.find((one) => one.id === member.territoryId);
  if (!territory) return <joinForm.Form visit={visit} thing={thing} />;
  return (
    <>
      <p>
        {w.linked(territory.name)} {member.needsLabel && member.labelSlug === null && w.awaitsLabel}
      </p>
      <separateForm.Form visit={visit} thing={thing} />
    </>
  );
}

/** What the office needs to tell whether an address is really this team's. */
export async function requestFacts(visit: Visit, { url, territoryId }: Member): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(applicantWords, lang);
  const known = (await activeMembers(ctx)).find((one) => one.url === url);
  const hidden = await hiddenFromDemo(visit);
  const leads = (territoryId === null ? [] : await invitedTeam(ctx, territoryId))
    .filter((one) => one.role === 'territory_lead' && !hidden.has(one.mandateId))
    .map(({ name, email }) => `${name ?? ''} (${email ?? ''})`);
  return (
    <>
      {known && <Notice kind="warning" text={w.known(known.name)} />}
      <dl class="facts">
        <Fact term={memberWords.address[lang]}>
          <a href={url ?? undefined} rel="external nofollow">
            {url}
          </a>
        </Fact>
        {leads.length > 0 && <Fact term={w.leads}>{leads.join(', ')}</Fact>}
      </dl>
      <p>{w.check}</p>
    </>
  );
}
