import { nameWithAddress } from '#kit/base/email.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { signatureOf } from '#people/parts.tsx';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { countManagers } from '#register/community/companies/people.queries.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { priceOf, priceText } from '#register/community/memberships/offer.rules.ts';
import { correctSubmission } from '#register/for-companies/submissions/actions.ts';
import {
  decideSubmissions,
  undoSubmissions,
  versionOf,
} from '#register/for-companies/submissions/decisions.actions.ts';
import { correction, publicPath, refusals } from '#register/for-companies/submissions/form.page.tsx';
import { submissionWords } from '#register/for-companies/submissions/messages.ts';
import {
  attachableActors,
  likelyDuplicates,
  readSubmissions,
  type Submission,
  submissionFields,
  waitingSubmissionCount,
} from '#register/for-companies/submissions/queries.ts';
import { nameKey } from '#sirene/public.ts';
import type { Decided, Done } from './actions.ts';
import { inboxWords } from './messages.ts';
import { type Choice, keptCells, type Origin, unlessRepeated } from './origin.page.ts';

/** For each request that may be about a known organisation, or repeats another. */
async function duplicateWarnings(
  { ctx, lang }: Pick<Visit, 'ctx' | 'lang'>,
  rows: readonly Submission[],
): Promise<string[]> {
  const w = inLang(submissionWords, lang);
  const likely = await likelyDuplicates(ctx, rows);
  const byName = Map.groupBy(rows, (row) => nameKey(row.company));
  return rows.flatMap((row) => {
    const names = new Set([row.actor, ...(likely.get(row.id) ?? [])].flatMap((one) => one?.name ?? []));
    if (byName.get(nameKey(row.company))?.length !== 1) names.add(w.otherRequest);
    return names.size > 0 ? w.mayBeKnown(row.company, [...names].join(', ')) : [];
  });
}

/** Anybody may send a request under a listed company's name: the box then starts unticked. */
async function withInvitation(
  { ctx, lang }: Visit,
  rows: readonly Submission[],
  form: FormContent = {},
): Promise<FormContent> {
  const mayBeListed = (await duplicateWarnings({ ctx, lang }, rows)).length > 0;
  const authors = rows.map((row) => `${nameWithAddress(row)}, ${row.actor?.name ?? row.company}`);
  const hint = `${authors.join(' · ')}. ${submissionWords.invitesHint[lang]}`;
  const invitation = ask.group({ invitesAuthor: ask.tick(submissionWords.invites, { hint }) });
  const { questions, values } = formContent(invitation, { values: { invitesAuthor: !mayBeListed } }, lang);
  return { questions: [...(form.questions ?? []), ...questions], values: { ...form.values, ...values } };
}

async function decide(
  visit: Visit,
  rows: readonly Submission[],
  verdict: 'accepted' | 'refused',
  { reason, once, form }: Choice,
): Done<Decided<string>> {
  const done = await decideSubmissions(visit, {
    verdict,
    ids: new Set(rows.map((row) => row.id)),
    seen: versionOf(rows),
    message: reason,
    signature: await signatureOf(visit),
    territoryUrl: territoryUrl(visit),
    invites: verdict === 'accepted' && form.text('invitesAuthor') !== '',
    once,
  });
  return done.ok ? ok({ receipt: done.value.id, leftIds: done.value.skippedIds }) : done;
}

const notAttached = 'new';

async function attach({ ctx }: Visit, row: Submission, chosen: string): Done<null> {
  const actor = (await attachableActors(ctx, row)).find(({ id }) => id === chosen);
  if (!actor && chosen !== notAttached) return refuse({ field: 'attach', code: 'NOT_OFFERED' });
  return correctSubmission(
    ctx,
    row.id,
    { name: row.name, email: row.email, values: row.profile },
    actor?.id ?? null,
  );
}

/** « Ajouter mon entreprise ». The receipt is the id of the submissions' own decision. */
export const submissions: Origin<Submission, string> = {
  id: 'ajouts',
  mails: true,
  refusals,
  count: waitingSubmissionCount,
  rows: async (ctx) => (await readSubmissions(ctx)).filter((one) => one.state === 'waiting').reverse(),
  item: ({ id, company, name, at, actor, membership }, lang) => ({
    id,
    name: company,
    subject: [
      membership && submissionWords.membership[lang](membership.year),
      actor ? submissionWords.attached[lang](actor.name) : !membership && inboxWords.newOrganisation[lang],
    ]
      .filter(Boolean)
      .join(' · '),
    from: name,
    day: civilDay(at),
  }),
  version: (row) => versionOf([row]),
  groupOf: () => '',
  links: [{ path: publicPath, label: submissionWords.openForm }],
  show: async ({ ctx, lang, href, site }, row) => {
    const w = inLang(submissionWords, lang);
    const likely = (await likelyDuplicates(ctx, [row])).get(row.id) ?? [];
    const links = likely.map(({ id, slug, name, state }) => (
      <a key={id} href={href(state === 'listed' ? `/acteurs/${slug}` : '/territoire/archives')}>
        {name}
      </a>
    ));
    const isRepeated = (await submissions.rows(ctx)).some(
      (one) => one.id !== row.id && nameKey(one.company) === nameKey(row.company),
    );
    const others = isRepeated ? [...links, w.otherRequest] : links;
    const lines = (await submissionFields(ctx)).map((field) => ({
      label: field.label[lang],
      proposed: field.show(row.profile[field.key] ?? null, lang),
    }));
    const mayAttach = row.actor !== null || likely.some((one) => one.state === 'listed');
    const effects = [
      mayAttach ? w.attachHint : w.decideLead,
      row.membership && w.enrols,
      row.isTeamOnly && w.staysTeamOnly,
      site.mail !== 'none' && w.mailed,
    ];
    return {
      slug: row.actor?.slug,
      effect: effects.filter(Boolean).join(' '),
      lines: lines.filter((line) => line.proposed),
      facts: [
        [w.author, `${row.name} (${row.email})`],
        [memberWords.dues[lang], row.membership && priceText(priceOf(row.membership.rate), lang)],
        [w.duplicates, others.length > 0 && others.flatMap((one, rank) => (rank > 0 ? [', ', one] : [one]))],
      ],
    };
  },
  options: async (visit, rows) => ({
    ...(await withInvitation(visit, rows)),
    warnings: await duplicateWarnings(visit, rows),
  }),
  countMailed: async ({ ctx }, rows) =>
    rows.length +
    (await countManagers(
      ctx,
      rows.flatMap((row) => row.actor?.id ?? []),
    )),
  ask: async (visit, row) => {
    const { ctx, lang } = visit;
    const w = inLang(submissionWords, lang);
    const known = (await attachableActors(ctx, row)).map(({ id, name }) => ({
      value: id,
      label: w.attachTo(name),
    }));
    if (known.length === 0) return withInvitation(visit, [row]);
    // Under a listed name or SIREN, a new profile would be refused.
    const same = (await actorIndex(ctx)).matching({
      name: row.company,
      siren: row.profile['siren']?.toString(),
    });
    const [only, ...others] = known.filter(({ value }) => same.some(({ id }) => id === value));
    const proposed = others.length === 0 ? only?.value : undefined;
    const choices = [...known, { value: notAttached, label: w.newProfile }];
    return withInvitation(visit, [row], {
      questions: [{ kind: 'radio', name: 'attach', label: w.isKnown, choices }],
      values: { attach: row.actor?.id ?? proposed ?? notAttached },
    });
  },
  amend: async (visit, row) => {
    const { id } = row;
    const { questions, saved } = correction.page(visit, await correction.load({ ...visit, params: { id } }));
    return withInvitation(visit, [row], { questions, values: saved });
  },
  accept: async (visit, rows, choice) => {
    const { amended: form, once } = choice;
    const attached = rows.length === 1 ? choice.form.text('attach') : '';
    const isAsItIs = attached === '' || attached === (rows[0].actor?.id ?? notAttached);
    if (!form && isAsItIs) return decide(visit, rows, 'accepted', choice);
    const load = async () => correction.load({ ...visit, params: { id: rows[0].id } });
    const corrected = form
      ? await correction.act(visit, await load(), { form, files: [], once })
      : await attach(visit, rows[0], attached);
    return corrected.ok ? decide(visit, [(await load()).submission], 'accepted', choice) : corrected;
  },
  refuse: (visit, rows, choice) => decide(visit, rows, 'refused', choice),
  undo: async (visit, id) => {
    const decided = (await readSubmissions(visit.ctx)).find((one) => one.undo?.decision === id);
    const done = unlessRepeated(await undoSubmissions(visit, id));
    return done.ok ? ok({ kept: await keptCells(visit, decided?.undo?.changeId) }) : done;
  },
};
