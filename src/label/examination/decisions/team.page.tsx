import { inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { SectionButton } from '#kit/forms/section-button.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { toAuthority } from '../../candidature/candidatures/mailed.component.ts';
import { publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { AreaLink } from '../../core/area-link.component.tsx';
import { eventNames, sectionButtonWords } from '../../core/messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import type { AdviceContent } from '../../model/advice.rules.ts';
import { replyPeriod, writtenMax } from '../../model/reply-period.rules.ts';
import { OutsideAdviceText } from '../committee/advice.component.tsx';
import { givenAdvices, type OutsideAdvice, outsideAdvices } from '../committee/advice.queries.ts';
import { atField } from '../jury/reason-form.page.ts';
import { fileAppeal } from './appeals.actions.ts';
import { ActLink, AppealList, DecisionNotified, DecisionSaid, notified } from './decision.component.tsx';
import { followsAdvice, outcomesFrom } from './decision.rules.ts';
import { answerIntention } from './intention.actions.ts';
import { appealLines } from './mail.messages.ts';
import { decisionPlace } from './mail-link.page.ts';
import { type Decision, type DecisionAct, presentText, readDecisions } from './queries.ts';
import { renewalOutcome } from './renewal-outcome.page.tsx';
import { noticeWords, outcomeNames, teamDecisionRefusals, teamDecisionWords } from './team.messages.ts';

interface TeamDecisionProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly decision: Decision & { readonly act: DecisionAct };
  /** The committee's last advice before it; null where none was written here. */
  readonly advice: AdviceContent | null;
  readonly outside?: OutsideAdvice | undefined;
  /** Only the last decision can be appealed against. */
  readonly isLast: boolean;
}

/** A decision as the team receives it: why, how to contest it and until when, the act, the appeals and their clocks. */
export function TeamDecision({ visit, candidature, decision, advice, outside, isLast }: TeamDecisionProps) {
  const { lang } = visit;
  const w = inLang(teamDecisionWords, lang);
  const { act, appeals, number } = decision;
  const isAdvised = followsAdvice(presentText(decision).outcome);
  const isOutside = isAdvised && outside !== undefined && outside.at.toISOString() >= (advice?.at ?? '');
  const appealed = appeals.some((one) => one.standing === 'in_time');
  const late = civilDay(visit.ctx.now()) > act.appealUntil && (
    <Notice kind="warning" text={w.late(formatPartialDate(act.appealUntil, lang))} />
  );
  return (
    <section aria-labelledby={`decision-${number}`}>
      <h2 id={`decision-${number}`}>{w.decision(act.number)}</h2>
      <DecisionNotified visit={visit} candidature={candidature} decision={decision} />
      <ActLink visit={visit} slug={candidature.slug} decision={decision} />
      {isOutside && (
        <>
          <h3>{eventNames.advice_given[lang]}</h3>
          <OutsideAdviceText lang={lang} advice={outside} />
        </>
      )}
      {isAdvised && advice && !isOutside && (
        <p>
          <AreaLink visit={visit} path={`/jury/${advice.session.slug}/avis/${candidature.slug}`}>
            {w.advice}
          </AreaLink>
        </p>
      )}
      <h3>{noticeWords.appeals[lang]}</h3>
      <ul>
        {appealLines(act.appealUntil).map((line) => (
          <li key={line.fr}>{line[lang]}</li>
        ))}
      </ul>
      <AppealList {...{ visit, act, appeals, state: candidature.state }} />
      {isLast &&
        !appealed &&
        (isLead(visit, candidature) ? (
          <appealForm.Form visit={visit} thing={{ candidature, number }} intro={late} />
        ) : (
          <p>{w.leadOnly}</p>
        ))}
    </section>
  );
}

function isLead({ viewer }: Visit, { organisationId }: Candidature): boolean {
  return may(viewer, labelPermissions, 'candidature.file', organisationId);
}

interface TeamIntentionProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  /** A draft of which the team was told: only the text it was told of is shown. */
  readonly decision: Decision;
}

/** An unfavourable decision is intended: why, until when to answer, and the answer (JRY-25). */
export function TeamIntention({ visit, candidature, decision }: TeamIntentionProps) {
  const { lang, ctx } = visit;
  const w = inLang(teamDecisionWords, lang);
  const notice = present(decision.notices.at(-1), 'the team was told');
  const told = present(
    decision.texts.find((one) => one.version === notice.version),
    'a notice has its text',
  );
  const outcome = present(told.outcome, 'an intended decision has an outcome');
  const { reply, lastDay } = notice;
  const period = replyPeriod({ lastDay, repliedAt: reply?.at ?? null }, ctx.now());
  return (
    <section aria-labelledby="intended">
      <h2 id="intended">{w.intended}</h2>
      <Notice
        kind="warning"
        text={w.intendedHint(outcomeNames[outcome][lang], formatPartialDate(lastDay, lang))}
      >
        {period.kind === 'over' && <p>{w.stillOpen}</p>}
      </Notice>
      {!reply && isLead(visit, candidature) && (
        <SectionButton to="reponse" label={sectionButtonWords.reply[lang]} />
      )}
      <DecisionSaid visit={visit} call={candidature.call.content} text={told} />
      {reply ? (
        <>
          <h3>{w.yourReply}</h3>
          <p class="muted">{w.repliedOn(formatInstant(reply.at, lang))}</p>
          <TypedText text={reply.text} />
        </>
      ) : isLead(visit, candidature) ? (
        <div id="reponse">
          <replyForm.Form visit={visit} thing={candidature} />
        </div>
      ) : (
        <p>{w.leadOnly}</p>
      )}
    </section>
  );
}

function pathOf({ params }: Visit): string {
  return `/candidatures/${params['slug']}/decision`;
}

/** The answer to an intended unfavourable decision. */
export const replyForm = declareForm<Candidature, string, unknown>({
  load: ownDossier,
  form: (visit) => {
    const w = inLang(teamDecisionWords, visit.lang);
    return {
      path: `${pathOf(visit)}/reponse`,
      questions: [
        {
          kind: 'long',
          name: 'reply',
          label: w.yourReply,
          hint: w.yourReplyHint,
          lines: 8,
          maxlength: writtenMax,
        },
      ],
      button: w.sendReply,
    };
  },
  mails: toAuthority,
  act: async (visit, candidature, { form }) => {
    const { slug } = candidature;
    const place = decisionPlace(visit, candidature, `/decisions/${slug}`);
    const done = await answerIntention(visit.ctx, visit.viewer, { slug, text: form.text('reply'), place });
    return atField('reply', done, /^TEXT_/);
  },
  refusals: teamDecisionRefusals,
  back: pathOf,
});

/** An informal appeal. One that comes too late is kept, and answered with status 422 and the last day. */
export const appealForm = declareForm<{ candidature: Candidature; number: number }, string, string>({
  load: async (visit) => ({
    candidature: await ownDossier(visit),
    number: Number((await visit.form()).text('number')),
  }),
  form: (visit, { number }) => {
    const w = inLang(teamDecisionWords, visit.lang);
    return {
      path: `${pathOf(visit)}/recours`,
      hidden: { number: String(number) },
      questions: [
        {
          kind: 'long',
          name: 'appeal',
          label: w.yourAppeal,
          hint: w.yourAppealHint,
          lines: 8,
          maxlength: writtenMax,
        },
      ],
      button: w.sendAppeal,
    };
  },
  mails: toAuthority,
  act: (visit, { candidature, number }, { form, once }) => {
    const { slug } = candidature;
    const place = decisionPlace(visit, candidature, `/decisions/${slug}`);
    return fileAppeal(visit.ctx, visit.viewer, { slug, number, text: form.text('appeal'), place, once });
  },
  refusals: teamDecisionRefusals,
  next: (standing, visit) => (standing === 'out_of_time' ? draw(visit, 422) : pathOf(visit)),
  back: pathOf,
});

/** GET /candidatures/:slug/decision: what was decided or is intended, for the team, and what it may answer. Drafts are not here. */
export const showTeamDecision: Screen = (visit) => draw(visit, 200);

async function draw(visit: Visit, status: number): Promise<Response> {
  const candidature = await ownDossier(visit);
  const { ctx, lang } = visit;
  const w = inLang(teamDecisionWords, lang);
  const { slug, title } = candidature;
  const decisions = await readDecisions(ctx, [candidature.id]);
  const taken = notified(decisions);
  const advices = taken.length === 0 ? [] : await givenAdvices(ctx, { candidatureId: candidature.id });
  const outside = taken.length === 0 ? [] : await outsideAdvices(ctx, candidature.id);
  const open = outcomesFrom(candidature.state).length > 0;
  const intended = open && decisions.find((one) => one.state !== 'taken' && one.notices.length > 0);
  const renewal = await renewalOutcome(visit, candidature);
  return page(visit, {
    title: w.title,
    status,
    crumbs: publicCrumbs(lang, slug, title),
    heading: {},
    body: (
      <>
        {renewal}
        {taken.length === 0 && !intended && !renewal && <EmptyState title={w.none} text={w.noneHint} />}
        {intended && <TeamIntention visit={visit} candidature={candidature} decision={intended} />}
        {taken.map((decision, rank) => (
          <TeamDecision
            {...{ visit, candidature, decision }}
            key={decision.id}
            outside={outside.find((one) => one.at <= decision.act.at)}
            advice={advices.find((one) => one.at <= decision.act.at)?.content ?? null}
            isLast={rank === 0}
          />
        ))}
      </>
    ),
  });
}
