import { inLang, type Lang } from '#kit/base/i18n.ts';
import { preciseHour } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { capitalised } from '../core/wording.rules.ts';
import { ItemEnded } from '../desks/agenda.component.tsx';
import { ballotModes } from '../law/ballot-mode.rules.ts';
import { councilWords } from '../model/messages.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { seatVotes } from '../model/vote-count.rules.ts';
import { findHeldSitting } from '../sittings/history.queries.ts';
import { withPublicNames } from '../sittings/names.page.ts';
import { quorumSentence } from '../sittings/quorum-alarm.rules.ts';
import { addressOf, sittingCrumbs } from '../sittings/request.page.ts';
import { Hemicycle } from '../votes/hemicycle.component.tsx';
import { resultWords } from '../votes/messages.ts';
import { GroupVotesTable, SeatKey, VoteCounts } from '../votes/result.component.tsx';
import { replayWords } from './messages.ts';
import { type ReplayStep, replaySteps, stepAsked } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly step: ReplayStep;
}

type Told = Extract<ReplayStep, { kind: 'closed' | 'proclaimed' }>;

/** What happened, in a few words: the title of a step. */
export function stepTitle(step: ReplayStep, lang: Lang): string {
  const w = inLang(replayWords, lang);
  switch (step.kind) {
    case 'sitting':
      return step.event in replayWords ? String(w[step.event as keyof typeof w]) : step.event;
    case 'quorum':
      return w[step.found.reached];
    case 'speech':
      return w[step.event](step.speech.speaker);
    case 'called':
      return w.called(ballotModes[step.vote.mode][lang]);
    case 'settled':
      return w[step.how];
    default:
      return w[step.kind];
  }
}

/** One step: what is known at its hour, and nothing that came later. */
export function ReplayStepBody({ visit, sitting, step }: Props) {
  const { lang } = visit;
  const w = inLang(replayWords, lang);
  switch (step.kind) {
    case 'quorum': {
      const { inOffice, notCounted, present } = step.found;
      const count = { inOffice, notCountedL1111_6_II: notCounted, present, proxies: 0 };
      const sentence = quorumSentence(count)[lang];
      return <p>{`${capitalised(sentence)} (L2121-17 CGCT).`}</p>;
    }
    case 'called':
      return <p>{step.vote.state === 'annulled' ? w.annulledNote : w.calledNote}</p>;
    case 'closed':
      return <Counts lang={lang} step={step} />;
    case 'proclaimed':
      return <Proclaimed visit={visit} sitting={sitting} step={step} />;
    case 'settled':
      return step.item.withoutVote && <ItemEnded visit={visit} item={step.item} />;
    default:
      return null;
  }
}

function Counts({ lang, step }: { lang: Lang; step: Told }) {
  const w = inLang(replayWords, lang);
  const { counted, present, represented } = step.count;
  return (
    <>
      <VoteCounts lang={lang} counted={counted} />
      <p>
        {w.present(present, represented)}{' '}
        {step.vote.mode === 'secret' && w.papers(counted.blank, counted.null)}{' '}
        {counted.notTakingPart > 0 && w.silent(counted.notTakingPart)}
      </p>
    </>
  );
}

function Proclaimed({ visit, sitting, step }: Omit<Props, 'step'> & { step: Told }) {
  const { lang } = visit;
  const w = inLang(replayWords, lang);
  const result = inLang(resultWords, lang);
  const { vote, count } = step;
  return (
    <>
      {vote.proclamation && <p class="result-verdict">{result.verdict(vote.proclamation.prose[lang])}</p>}
      <Counts lang={lang} step={step} />
      {vote.mode === 'public' ? (
        <PublicVote lang={lang} sitting={sitting} step={step} />
      ) : (
        <p class="muted">{w.nobodyNamed}</p>
      )}
      {count.counted.deemedAbstaining > 0 && <p>{result.deemedNote(count.counted.deemedAbstaining)}</p>}
      {vote.deliberationSlug && (
        <p>
          <a href={visit.href(`/conseil/deliberations/${vote.deliberationSlug}`)}>{result.deliberation}</a>
        </p>
      )}
    </>
  );
}

function PublicVote({ lang, sitting, step }: { lang: Lang; sitting: SittingNow; step: Told }) {
  const votes = seatVotes(sitting, step.vote, step.count);
  return (
    <div class="columns">
      <div class="stack" data-gap="small">
        <Hemicycle lang={lang} sitting={sitting} votes={votes} />
        <SeatKey lang={lang} />
      </div>
      <GroupVotesTable lang={lang} sitting={sitting} votes={votes} id="replay-groups" />
    </div>
  );
}

/** GET /conseil/seances/:slug/rejeu?etape=17: a closed sitting told again, one step at a time, by links alone. */
export const showReplay: Screen = async (visit) => {
  const held = found(await findHeldSitting(visit.ctx, visit.params['slug'] ?? ''));
  const sitting = await withPublicNames(visit, held.sitting);
  const w = inLang(replayWords, visit.lang);
  const steps = sitting.state === 'closed' ? replaySteps(sitting) : [];
  return page(visit, {
    title: `${w.title}, ${sitting.title[visit.lang]}`,
    description: w.lead,
    crumbs: sittingCrumbs(visit, sitting),
    heading: { kicker: sitting.title[visit.lang], text: w.title, lead: w.lead },
    notice: sitting.standing === 'rehearsal' && {
      kind: 'info',
      text: councilWords.rehearsalNote[visit.lang],
    },
    body:
      steps.length === 0 ? (
        <NotYet visit={visit} sitting={sitting} />
      ) : (
        <Replay visit={visit} sitting={sitting} steps={steps} />
      ),
  });
};

function NotYet({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  const w = inLang(replayWords, visit.lang);
  return (
    <section aria-labelledby="not-yet">
      <h2 id="not-yet">{w.notYet}</h2>
      <p>{w.notYetHint}</p>
      <p>
        <a href={visit.href(addressOf(sitting))}>{w.follow}</a>
      </p>
    </section>
  );
}

interface Shown {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly steps: readonly ReplayStep[];
}

function Replay({ visit, sitting, steps }: Shown) {
  const { lang } = visit;
  const w = inLang(replayWords, lang);
  const number = stepAsked(steps, visit.url.searchParams.get('etape'));
  const step = found(steps[number - 1]);
  return (
    <>
      <section class="panel stack" id="etape" aria-labelledby="step-title">
        <Moves visit={visit} sitting={sitting} number={number} last={steps.length} />
        <p class="page-kicker">
          {w.position(number, steps.length)},{' '}
          <time datetime={step.at.toISOString()}>{preciseHour(step.at, lang)}</time>
        </p>
        <h2 id="step-title">{stepTitle(step, lang)}</h2>
        {'item' in step && (
          <p>
            <strong>{w.item(step.item.rank)}</strong>
            {lang === 'fr' ? ' : ' : ': '}
            {step.item.title[lang]}
          </p>
        )}
        <ReplayStepBody visit={visit} sitting={sitting} step={step} />
      </section>
      <details>
        <summary>{w.allSteps}</summary>
        <ol class="stack" data-gap="small">
          {steps.map((one, index) => (
            <li key={`${one.kind} ${one.at.getTime()} ${index + 1}`}>
              <a
                href={visit.href(stepPath(sitting, index + 1))}
                aria-current={index + 1 === number ? 'step' : undefined}
              >
                {preciseHour(one.at, lang)}
                {'item' in one && `, ${w.item(one.item.rank).toLowerCase()}`}
                {lang === 'fr' ? ' : ' : ': '}
                {stepTitle(one, lang)}
              </a>
            </li>
          ))}
        </ol>
      </details>
    </>
  );
}

/** Links, so that it works by keyboard and without scripts; the button is shown by its island alone. */
function Moves({
  visit,
  sitting,
  number,
  last,
}: {
  visit: Visit;
  sitting: SittingNow;
  number: number;
  last: number;
}) {
  const w = inLang(replayWords, visit.lang);
  const moves = [
    { to: number - 1, label: w.previous, shown: number > 1, rel: 'prev' },
    { to: number + 1, label: w.next, shown: number < last, rel: 'next' },
    { to: 1, label: w.first, shown: number > 1, rel: undefined },
    { to: last, label: w.last, shown: number < last, rel: undefined },
  ];
  return (
    <nav aria-label={w.steps}>
      <ul class="row">
        {moves
          .filter((move) => move.shown)
          .map((move) => (
            <li key={move.label}>
              <a
                class="button"
                data-kind={move.rel === 'next' ? undefined : move.rel === 'prev' ? 'secondary' : 'quiet'}
                rel={move.rel}
                href={visit.href(stepPath(sitting, move.to))}
              >
                {move.label}
              </a>
            </li>
          ))}
        <li hidden>
          <button
            class="button"
            data-kind="quiet"
            type="button"
            data-replay="play"
            data-pause={w.pause}
            data-play={w.play}
          >
            {w.play}
          </button>
        </li>
      </ul>
    </nav>
  );
}

function stepPath(sitting: SittingNow, number: number): string {
  return `${addressOf(sitting)}/rejeu?etape=${number}#etape`;
}
