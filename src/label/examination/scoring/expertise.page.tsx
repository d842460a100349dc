import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { AskedLabel, FoldedRules } from '../../candidature/dossier/governance/label-request.component.tsx';
import { briefingWords } from '../../core/briefing.messages.ts';
import { idIn } from '../../core/id-param.page.ts';
import { onlyExpert } from '../../core/office.permissions.ts';
import { Declarations, declaration } from '../conflicts/declarations.page.tsx';
import { declarationWords } from '../conflicts/messages.ts';
import { declarationsOf } from '../conflicts/queries.ts';
import { answerInvitation } from '../jury/experts.actions.ts';
import { expertiseWords, invitationRefusals } from '../jury/experts.messages.ts';
import { knownExperts } from '../jury/identities.queries.ts';
import { type MemberSession, memberSessions } from '../jury/member-sessions.queries.ts';
import { juryRefusals } from '../jury/messages.ts';
import { briefingPath } from '../jury/session-slug.rules.ts';
import { type Entrusted, entrustedTo, invitationsOf, promisedAt } from './expertise.queries.ts';

type Invitation = Awaited<ReturnType<typeof invitationsOf>>[number];

/** The sessions that ask this expert; the first yes carries the promise of confidentiality. */
export function Invitations({
  visit,
  invitations,
  promised,
}: {
  visit: Visit;
  invitations: readonly Invitation[];
  promised: Date | null;
}) {
  const { lang } = visit;
  const w = inLang(expertiseWords, lang);
  return (
    <section aria-labelledby="invitations">
      <h2 id="invitations">{w.invitations}</h2>
      {promised && <p>{w.promised(formatDay(promised, lang))}</p>}
      {invitations.length === 0 && <p>{w.noInvitation}</p>}
      {invitations.map((one) => (
        <section key={one.id} class="panel" aria-labelledby={`i-${one.id}`}>
          <h3 id={`i-${one.id}`} class="panel-title">
            {lang === 'fr' ? one.title_fr : one.title_en}
          </h3>
          <p>{one.sits_on === null ? w.noDay : w.on(formatPartialDate(one.sits_on, lang))}</p>
          {one.answered === null ? (
            <invitationAnswer.Form visit={visit} thing={{ id: one.id, promised }} />
          ) : (
            <p>{w.youSaidYes(formatDay(one.answered, lang))}</p>
          )}
        </section>
      ))}
    </section>
  );
}

export const invitationAnswer = declareForm<{ id: string; promised: Date | null }, string, unknown>({
  load: async ({ ctx, viewer, params }) => ({
    id: idIn(params['id']),
    promised: await promisedAt(ctx, onlyExpert(viewer)),
  }),
  form: ({ lang }, { id, promised }) => {
    const w = inLang(expertiseWords, lang);
    const tick: Question = { kind: 'tick', name: 'promise', label: w.promiseTick };
    return {
      path: `/expertise/invitations/${id}`,
      questions: promised
        ? []
        : [{ kind: 'group', name: 'secrecy', label: w.promiseTitle, hint: w.promise, questions: [tick] }],
      button: [
        { label: w.yes, name: 'answer', value: 'accepted' },
        { label: w.no, name: 'answer', value: 'declined', kind: 'secondary' },
      ],
    };
  },
  act: ({ ctx, viewer }, { id }, { form }) =>
    answerInvitation(ctx, viewer, {
      invitationId: id,
      answer: form.text('answer') === 'accepted' ? 'accepted' : 'declined',
      promises: form.text('promise') === 'yes' ? 'yes' : 'no',
    }),
  refusals: { ...juryRefusals, ...invitationRefusals },
  back: () => '/expertise',
});

/** What is entrusted, and how to step aside: the dossier is named for the expert, who only says why. */
export function EntrustedList({ visit, rows }: { visit: Visit; rows: readonly Entrusted[] }) {
  const { lang } = visit;
  const w = inLang(expertiseWords, lang);
  return (
    <section aria-labelledby="entrusted">
      <h2 id="entrusted">{w.entrusted}</h2>
      {rows.length === 0 ? (
        <p>{w.nothing}</p>
      ) : (
        <ul class="cards">
          {rows.map((one) => (
            <li key={one.assignmentId} class="card">
              <h3 class="card-title">
                <a href={visit.href(`/expertise/${one.assignmentId}`)}>{one.title[lang]}</a>
              </h3>
              <p class="card-meta">{w.since(one.session[lang], formatDay(one.since, lang))}</p>
              <AskedLabel lang={lang} request={one.request} />
              <FoldedRules lang={lang} rules={one.request.rules} />
              <declaration.Form
                visit={visit}
                thing={{ assignment: one.assignmentId, named: one.title.fr }}
                about={one.title[lang]}
              />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Briefings({ visit, sessions }: { visit: Visit; sessions: readonly MemberSession[] }): VNode | null {
  if (sessions.length === 0) return null;
  const w = inLang(briefingWords, visit.lang);
  return (
    <section aria-labelledby="briefings">
      <h2 id="briefings">{w.title}</h2>
      <p>{w.lead}</p>
      <ul class="stack" data-gap="small">
        {sessions.map(({ slug, title }) => (
          <li key={slug}>
            <a href={visit.href(briefingPath(slug, 'member'))}>{title[visit.lang]}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** GET /expertise: what is asked of an expert and entrusted to them, and what they declared. */
export async function showExpertise(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const [w, d] = [inLang(expertiseWords, lang), inLang(declarationWords, lang)];
  const expertId = onlyExpert(visit.viewer);
  const own = (await knownExperts(ctx)).find((one) => one.id === expertId);
  return page(visit, {
    title: w.title,
    headers: { 'cache-control': 'private, no-store' },
    heading: { lead: w.lead },
    actions: [{ path: '/expertise/profil', label: w.profile }],
    notice: own?.version === 0 && { kind: 'info', text: w.profileFirst },
    body: (
      <>
        <Invitations
          visit={visit}
          invitations={await invitationsOf(ctx, expertId)}
          promised={await promisedAt(ctx, expertId)}
        />
        <EntrustedList visit={visit} rows={await entrustedTo(ctx, expertId)} />
        <Briefings visit={visit} sessions={await memberSessions(ctx, visit.viewer)} />
        <section aria-labelledby="tie">
          <h2 id="tie">{d.tie}</h2>
          <p>{d.tieLead}</p>
          <Declarations visit={visit} under="h3" declared={await declarationsOf(ctx, { expertId })} />
        </section>
      </>
    ),
  });
}
