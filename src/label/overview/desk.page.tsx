import { notesSection } from '#intake/parts.tsx';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { personName } from '#people/public.ts';
import { territoryNames } from '../candidatures/corrections.queries.ts';
import { listDeposits } from '../candidatures/deposits.queries.ts';
import { findLabelRequest } from '../candidatures/label-request.queries.ts';
import { toTeamAndContact } from '../candidatures/mailed.component.ts';
import type { FileNow } from '../candidatures/progress.queries.ts';
import { takesOutsideAdvice } from '../committee/advice.queries.ts';
import { labelRequestWords } from '../core/label-request.messages.ts';
import { instructionRefusals, instructionWords } from '../core/office.messages.ts';
import { mayInstruct } from '../core/office.permissions.ts';
import { outsideAdviceWords } from '../core/outside-advice.messages.ts';
import { LabelAndRules } from '../dossier/governance/label-request.component.tsx';
import { actionInput, contactsOf, deskOf } from '../examination/access.page.ts';
import { changeContact } from '../examination/contact.actions.ts';
import { DeskHead } from '../examination/desk.component.tsx';
import { DepositList } from '../filing/deposit-list.component.tsx';
import { sessionOfCandidature } from '../jury/sessions.queries.ts';
import type { CandidatureEvent } from '../model/candidature-states.rules.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { notedCandidature } from './files-desk.component.ts';

export const contactChange = declareForm({
  load: async (visit) => {
    const file = await deskOf(visit);
    return { slug: file.slug, people: await contactsOf(visit, file) };
  },
  form: ({ lang }, { slug, people }) => {
    const w = inLang(instructionWords, lang);
    const choices = people.map((one) => ({ value: one.personId, label: one.name ?? w.erased }));
    return {
      path: `/instruction/${slug}/interlocuteur`,
      folded: w.changeContact,
      questions: [
        {
          kind: 'picker',
          name: 'contact',
          label: w.contact,
          width: 'medium',
          prompt: w.chooseContact,
          choices,
        },
      ],
      button: { label: w.entrust, kind: 'secondary' },
    };
  },
  mails: toTeamAndContact,
  act: (visit, _, { form, once }) =>
    changeContact(visit.ctx, visit.viewer, { ...actionInput(visit, once), contactId: form.text('contact') }),
  faultFields: { CONTACT_REQUIRED: 'contact', CONTACT_NOT_OF_OFFICE: 'contact', SAME_CONTACT: 'contact' },
  refusals: instructionRefusals as Readonly<Record<string, Said>>,
  back: (_, { slug }) => `/instruction/${slug}`,
});

/** GET /instruction/:slug: the desk of one file: where it stands, who follows it, what may be done now, the notes of the office. */
export const showDesk: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const file = await deskOf(visit);
  const deposits = await listDeposits(ctx, file.id);
  const office = mayInstruct(viewer) ? await contactsOf(visit, file) : [];
  const session = file.state === 'proposed' ? await sessionOfCandidature(ctx, file.id) : null;
  const names = await personName(ctx, file.contactId === null ? [] : [file.contactId]);
  return page(visit, {
    title: file.title[lang],
    crumbs: [{ path: '/instruction', label: instructionWords.title[lang] }],
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        <DeskHead visit={visit} file={file} title={file.title[lang]} />
        <Possible visit={visit} file={file} />
        {file.state === 'proposed' && mayInstruct(viewer) && (
          <p class="row">
            {(await takesOutsideAdvice(ctx, file.slug)) && (
              <a class="button" href={visit.href(`/instruction/${file.slug}/avis`)}>
                {outsideAdviceWords.title[lang]}
              </a>
            )}
            <a
              class="button"
              data-kind="secondary"
              href={visit.href(session ? `/jury/${session.slug}` : '/jury')}
            >
              {outsideAdviceWords[session ? 'openSession' : 'toSession'][lang]}
            </a>
          </p>
        )}
        {file.state === 'advised' && (
          <p>
            <a class="button" href={visit.href(`/decisions/${file.slug}`)}>
              {instructionWords.toDecide[lang]}
            </a>
          </p>
        )}
        <Facts
          visit={visit}
          file={file}
          contact={names.get(file.contactId ?? '') ?? null}
          places={await territoryNames(ctx, file.id)}
        />
        {mayInstruct(viewer) && file.contactId !== null && (
          <contactChange.Form visit={visit} thing={{ slug: file.slug, people: office }} />
        )}
        <LabelAndRules lang={lang} request={await findLabelRequest(ctx, file.id)} />
        <DepositList visit={visit} slug={file.slug} deposits={deposits} />
        {mayInstruct(viewer) && (await notesSection(visit, notedCandidature(file, lang)))}
      </>
    ),
  });
};

/** Where the acts that the table of steps allows are done; those of other parts of the office have their own pages. */
const places = [
  ['completeness_accepted', 'completude', 'toCheck'],
  ['round_opened', 'demandes#nouvelle', 'toAsk'],
  ['proposed', 'presentation', 'toPropose'],
  ['item_waived', 'dispenses', 'toWaive'],
  ['visit_reported', 'visites', 'toVisit'],
] as const satisfies readonly (readonly [CandidatureEvent, string, keyof typeof instructionWords])[];

function Possible({ visit, file }: { visit: Visit; file: FileNow }) {
  const w = inLang(instructionWords, visit.lang);
  const events = eventsFor(visit.viewer.acting?.role, file.state);
  const possible = places.filter(([event]) => events.includes(event));
  if (possible.length === 0) return null;
  return (
    <section aria-labelledby="possible">
      <h2 id="possible">{w.youMay}</h2>
      <ul class="row">
        {possible.map(([event, place, word], rank) => (
          <li key={event}>
            <a
              class="button"
              data-kind={rank === 0 ? undefined : 'secondary'}
              href={visit.href(`/instruction/${file.slug}/${place}`)}
            >
              {w[word]}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface FactsProps {
  readonly visit: Visit;
  readonly file: FileNow;
  readonly contact: string | null;
  readonly places: readonly string[];
}

function Facts({ visit, file, contact, places }: FactsProps) {
  const { lang } = visit;
  const w = inLang(instructionWords, lang);
  return (
    <section aria-labelledby="facts">
      <h2 id="facts">{w.facts}</h2>
      <dl class="facts">
        <Fact term={w.contact}>
          {file.contactId === null ? <Unknown text={w.noContact} /> : (contact ?? w.erased)}
        </Fact>
        <Fact term={w.state}>
          {file.since === null ? w.sinceUnknown : w.since(formatDay(file.since, lang))}
        </Fact>
        <Fact term={w.carrier}>{file.carrier === '' ? <Unknown text={w.unknown} /> : file.carrier}</Fact>
        {places.length > 0 && <Fact term={labelRequestWords.territory[lang]}>{places.join(', ')}</Fact>}
        <Fact term={w.open}>
          <a href={visit.href(`/instruction/${file.slug}/demandes`)}>{file.open}</a>
        </Fact>
        <Fact term={w.publicPage}>
          <a href={visit.href(`/candidatures/${file.slug}`)}>{file.title[lang]}</a>
        </Fact>
      </dl>
    </section>
  );
}
