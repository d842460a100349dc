import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card, CardColumns, CardRows } from '#kit/ui/record/card.tsx';
import { PartsBar, type PartTone } from '#kit/ui/record/parts-bar.tsx';
import { roundWords } from './messages.ts';
import { type JuryOverview, reviewStageOf, reviewStages } from './rules.ts';

interface DueApplication {
  readonly title: string;
  readonly path: string;
  readonly due: string | null;
  /** The organiser's check is awaited, and not the applicant's reply. */
  readonly isCheck?: boolean;
}

const shownLate = 3;

interface StageCount {
  readonly label: string;
  readonly count: number;
  readonly tone: PartTone;
  /** The values of the list's `etat` filter that it counts. */
  readonly states?: readonly string[];
}

interface Props {
  readonly visit: Visit;
  readonly stages: readonly StageCount[];
  readonly listPath?: string;
  /** Those whose day has passed are named beside the counts. */
  readonly expected?: readonly DueApplication[];
  readonly lateLink?: { readonly href: string; readonly label: string };
}

/** How many applications are at each stage, and those that are overdue, the longest first. */
export function StageCounts({ expected = [], ...props }: Props): VNode {
  const { ctx, href, lang } = props.visit;
  const w = inLang(roundWords, lang);
  const today = civilDay(ctx.now());
  const overdue = expected
    .flatMap(({ due, ...one }) => (due !== null && due < today ? [{ ...one, due }] : []))
    .sort((a, b) => a.due.localeCompare(b.due));
  const late = [...Map.groupBy(overdue, (one) => one.path).values()].flatMap((own) => own.slice(0, 1));
  if (late.length === 0) return <Counts {...props} />;
  const rows = late.slice(0, shownLate).map(({ title, path, due, isCheck }) => ({
    text: title,
    href: href(path),
    end: (
      <span class="badge" data-tone="warning">
        {w[isCheck ? 'checkDue' : 'replyDue'](formatPartialDate(due, lang))}
      </span>
    ),
  }));
  return (
    <CardColumns>
      <Counts {...props} />
      <Card title={w.late(w.count(late.length))} link={props.lateLink}>
        <CardRows rows={rows} />
        {late.length > rows.length && !props.lateLink && (
          <p class="muted">{w.others(late.length - rows.length)}</p>
        )}
      </Card>
    </CardColumns>
  );
}

/** Each count leads to its rows. */
function Counts({ visit, stages, listPath }: Props): VNode {
  const w = inLang(roundWords, visit.lang);
  const total = stages.reduce((sum, one) => sum + one.count, 0);
  if (total === 0)
    return (
      <Card id="stages" title={w.none}>
        <p class="muted">{w.noneHint}</p>
      </Card>
    );
  const filtered = (path: string, states: readonly string[]): string =>
    visit.href(`${path}${path.includes('?') ? '&' : '?'}${states.map((one) => `etat=${one}`).join('&')}`);
  const parts = stages.map(({ label, count, tone, states }) => ({
    label,
    tone,
    value: count,
    text: formatNumber(count, visit.lang),
    href: listPath && states && count > 0 ? filtered(listPath, states) : undefined,
  }));
  const link = listPath ? { href: visit.href(listPath), label: w.toList } : null;
  return (
    <Card id="stages" title={w.count(total)} link={link}>
      <PartsBar parts={parts} size="large" />
    </Card>
  );
}

const tones = { unassigned: 'signal', awaited: 'light', reviewed: 'medium', decided: 'dark' } as const;

/** The same for a jury, by how far each application's reviews are. */
export function ReviewStageCounts({ visit, jury }: { visit: Visit; jury: JuryOverview }): VNode {
  const byStage = Map.groupBy(jury.applications, reviewStageOf);
  const stages = reviewStages.map((key) => ({
    label: roundWords[key][visit.lang],
    count: byStage.get(key)?.length ?? 0,
    tone: tones[key],
  }));
  return <StageCounts visit={visit} stages={stages} />;
}
