import type { VNode } from 'preact';
import { daysBetween, lastDay } from '#kit/dates/calendar.ts';
import type { Visit } from '#kit/http/visit.ts';
import { RowBar } from '#kit/ui/record/parts-bar.tsx';
import type { DraftProgress } from '../../candidature/drafting/progress.queries.ts';
import type { Step } from '../../candidature/drafting/steps.component.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { Vote } from '../desk/cards.component.tsx';

const barsMax = 6;

interface Props {
  readonly visit: Visit;
  readonly steps: readonly Step[];
  readonly progress: DraftProgress;
}

/** When the first dated actions run. The plan's page has the same in words. */
function ActionBars({ plan }: { readonly plan: Plan }): VNode | null {
  const dayOf = (date: string): number => daysBetween('2000-01-01', `${date}-01-01`.slice(0, 10));
  const spans = plan.actions
    .flatMap(({ start, end }) => (start && end ? { from: dayOf(start), to: dayOf(lastDay(end)) + 1 } : []))
    .slice(0, barsMax);
  if (spans.length === 0) return null;
  const first = Math.min(...spans.map(({ from }) => from));
  const length = Math.max(...spans.map(({ to }) => to)) - first;
  return (
    <svg
      class="step-bars"
      viewBox={`${first} 0 ${length} ${spans.length}`}
      height={spans.length * 16}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {spans.map(({ from, to }, rank) => (
        <rect key={rank} x={from} y={rank} width={to - from} height={0.75} />
      ))}
    </svg>
  );
}

function Support({ visit, progress: { letters, votes } }: Omit<Props, 'steps'>): VNode {
  const { asked, signed } = letters;
  const parts = [
    { value: signed, tone: 'dark' },
    { value: asked - signed, tone: 'rest' },
  ] as const;
  return (
    <>
      {asked > 0 && <RowBar parts={parts} />}
      {votes.map((vote) => (
        <Vote key={vote.id} visit={visit} vote={vote} />
      ))}
    </>
  );
}

export function StepCards({ visit, steps, progress }: Props): VNode {
  const { lang, href } = visit;
  return (
    <div class="step-cards">
      {steps.map(({ key, tone, status, figure, lines, action }) => (
        <section key={key} class="panel" aria-labelledby={`step-${key}`}>
          <div class="panel-head">
            <h2 id={`step-${key}`}>{dossierNavWords[key][lang]}</h2>
            <span class="badge" data-tone={tone}>
              {status}
            </span>
          </div>
          {figure && <p class="step-figure">{figure}</p>}
          {lines.map(
            (line, rank) =>
              line && (
                <p key={rank}>
                  {typeof line === 'string' ? line : <a href={href(line.path)}>{line.label}</a>}
                </p>
              ),
          )}
          {key === 'plan' && <ActionBars plan={progress.plan} />}
          {key === 'support' && <Support visit={visit} progress={progress} />}
          <a class="button" data-kind="secondary" href={href(action.path)} aria-describedby={`step-${key}`}>
            {action.label}
          </a>
        </section>
      ))}
    </div>
  );
}
