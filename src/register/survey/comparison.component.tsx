import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import type { Field } from '../fields/field.rules.ts';
import { Logo } from '../logos/logo.component.tsx';
import { actorLogos, logoBytes } from '../logos/queries.ts';
import { pngAddress, type StoredLogo } from '../logos/rules.ts';
import { type Held, readHoldings } from './held.queries.ts';
import { answerWords, questionnaireWords } from './messages.ts';
import { type Answer, readAnswers } from './queries.ts';
import { type Campaign, isLargeJump, surveyFields, valueText } from './questions.rules.ts';

interface Line {
  readonly label: string;
  readonly current: ComponentChildren;
  readonly answer: ComponentChildren;
  readonly isJump?: boolean;
}

interface Known {
  readonly year: number;
  readonly held: Held | undefined;
  /** The organisation's accepted answer, which alone holds the values of questions that fill no column. */
  readonly accepted: Answer | undefined;
}

function linesOf(
  { lang }: Visit,
  fields: readonly Field[],
  answer: Answer,
  { year, held, accepted }: Known,
): Line[] {
  const w = inLang(answerWords, lang);
  const values = { ...answer.answers, ...answer.confidential };
  return fields
    .filter(({ key }) => key in values)
    .map((field) => {
      const { key } = field;
      const text = (value: CellValue | undefined, notes: readonly (string | false | undefined)[]): string =>
        [
          valueText(field, value ?? null, lang) || w.blank,
          ...notes.flatMap((note) => (note ? `(${note})` : [])),
        ].join(' ');
      const isSecret = held?.confidential.includes(key);
      const source =
        key.startsWith('question_') && (held?.values[key] ?? null) === null ? accepted : undefined;
      const before = held?.lastYear[key] ?? null;
      const isJump = answer.state !== 'accepted' && isLargeJump(key, before, values[key] ?? null);
      const given = text(values[key], [
        (isSecret || key in answer.confidential) && w.confidential,
        key === 'raised' && held?.hasRounds && held.values[key] !== values[key] && w.roundsKept,
        isJump && w.jump,
      ]);
      return {
        label: field.label[lang],
        current: text(source?.confidential[key] ?? source?.answers[key] ?? held?.values[key], [
          (isSecret || (source && key in source.confidential)) && w.confidential,
          before !== null && w.lastYear(year - 1, valueText(field, before, lang)),
        ]),
        answer: isJump ? <strong>{given}</strong> : given,
        isJump,
      };
    });
}

/** A logo that waits has no public address, so the page holds it: whole for a few answers, as its icon for many. */
async function logoAddress({ ctx }: Visit, logo: StoredLogo, answerCount: number): Promise<string> {
  const bytes = answerCount <= 20 ? await logoBytes(ctx, logo.sha256) : null;
  return pngAddress(bytes?.toString('base64') ?? logo.icon);
}

/** Each answer beside what the register holds. `jumps` names the organisations with a figure far from last year's. */
export async function comparison(
  visit: Visit,
  campaign: Campaign,
  answers: readonly Answer[],
): Promise<{ readonly tables: VNode[]; readonly jumps: string[] }> {
  const { ctx, lang } = visit;
  const w = inLang(answerWords, lang);
  const { profile, byActor } = await readHoldings(
    ctx,
    campaign,
    answers.map((one) => one.actorId),
    'team',
  );
  const logos = await actorLogos(
    ctx,
    answers.map((one) => one.slug),
  );
  const fields = [...profile, ...surveyFields(campaign)];
  const accepted = new Map(
    (await readAnswers(ctx, campaign.id))
      .filter((one) => one.state === 'accepted')
      .map((one) => [one.actorId, one]),
  );
  const tables: VNode[] = [];
  const jumps: string[] = [];
  for (const answer of answers) {
    const { actorName, name, email, logo } = answer;
    const lines = linesOf(visit, fields, answer, {
      year: campaign.year,
      held: byActor.get(answer.actorId),
      accepted: accepted.get(answer.actorId),
    });
    if (lines.some((line) => line.isJump)) jumps.push(actorName);
    const label = questionnaireWords.logo[lang];
    if (logo)
      lines.push({
        label,
        current: logos.has(answer.slug) ? <Logo name={actorName} logo={logos.get(answer.slug)} /> : w.blank,
        answer: <img class="logo" src={await logoAddress(visit, logo, answers.length)} alt={label} />,
      });
    const caption = [actorName, name && `${name} (${email})`, formatDay(answer.at, lang)]
      .filter(Boolean)
      .join(' · ');
    tables.push(
      <DataTable
        key={answer.id}
        caption={caption}
        empty={`${caption} · ${w.noChange}`}
        rows={lines}
        dense
        columns={[
          { head: w.field, cell: (line) => line.label },
          { head: w.current, cell: (line) => line.current, text: true },
          { head: w.answer, cell: (line) => line.answer, text: true },
        ]}
      />,
    );
  }
  return { tables, jumps };
}
