import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { valueText as factValueText, totalText } from '#register/actors/company-facts/display.rules.ts';
import { placeKey } from '#register/actors/fields/change.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import { actorLogos, logoBytes } from '#register/actors/logos/queries.ts';
import { pngAddress, type StoredLogo } from '#register/actors/logos/rules.ts';
import { needFields } from '#register/actors/needs/cells.rules.ts';
import { publishingWords } from '#register/actors/publishing/messages.ts';
import { blockedEdits } from '../needs/visibility.queries.ts';
import { allValues, changedKeys, needsAmong } from './answer.rules.ts';
import { campaignPath } from './campaign.rules.ts';
import { columnsToClear, type Held, type Holdings, readHoldings } from './held.queries.ts';
import { answerWords, questionnaireWords } from './messages.ts';
import { type Outdated, readOutdated } from './outdated.queries.ts';
import { type Answer, acceptedAnswers, awaitsDecision } from './queries.ts';
import { type Campaign, isLargeJump, profileKeys, surveyFields, valueText } from './questions.rules.ts';

interface Line {
  readonly label: string;
  readonly current: ComponentChildren;
  readonly answer: ComponentChildren;
  readonly isJump?: boolean;
}

interface Known {
  readonly year: number;
  readonly holdings: Holdings;
  /** The organisation's accepted answer, which alone holds the values of questions that fill no column. */
  readonly accepted: Answer | undefined;
  readonly outdated: Outdated | undefined;
  /** The `placeKey` of the needs that would stay private. */
  readonly blocked: ReadonlySet<string>;
}

/** Why accepting would not apply or publish this field's answer. */
function unappliedNote(
  { actorId }: Answer,
  key: string,
  { outdated, blocked }: Known,
  lang: Lang,
): string | false {
  const edit = outdated?.get(key);
  if (edit) return publishingWords.newer[lang](formatDay(edit.at, lang));
  return blocked.has(placeKey({ actorId, key })) && publishingWords.staysWithTeam[lang];
}

async function blockedNeeds({ ctx }: Visit, answers: readonly Answer[]): Promise<Set<string>> {
  const edits = answers.flatMap((answer) =>
    Object.entries(needsAmong(answer).answers).map(([key, value]) => ({
      actorId: answer.actorId,
      key,
      value,
    })),
  );
  return new Set((await blockedEdits(ctx.db, edits, 'company', civilDay(ctx.now()))).map(placeKey));
}

/** What the company sent for each field that the team corrected. */
export function originalTexts(fields: readonly Field[], answer: Answer, lang: Lang): Map<Field, string> {
  if (answer.original === null) return new Map();
  const w = inLang(answerWords, lang);
  const [keys, given] = [changedKeys(answer.original, answer), allValues(answer.original)];
  const text = (field: Field): string =>
    profileKeys.includes(field.key) && !(field.key in given)
      ? w.unchanged
      : valueText(field, given[field.key] ?? null, lang) || w.blank;
  return new Map(fields.filter(({ key }) => keys.includes(key)).map((field) => [field, text(field)]));
}

/** How the year's total relates to the rounds that the register holds. */
function roundNotes(
  total: CellValue,
  rounds: Held['rounds'],
  isSecret: boolean,
  lang: Lang,
): (string | false)[] {
  if (total === null || rounds === null) return [];
  const w = inLang(answerWords, lang);
  const note = BigInt(String(total)) < rounds.cents ? w.belowRounds : w.includesRounds;
  return [
    rounds.cents > 0n && note(formatAmount(rounds.cents, lang)),
    isSecret && rounds.hasPublic && w.roundsStayPublic,
  ];
}

/** The year's funds when some rounds have no amount in euros; null when all have one. */
function partialFunds({ rounds, statedTotal }: Held, lang: Lang): string | null {
  if (rounds === null || rounds.uncounted.length === 0) return null;
  const uncounted = answerWords.uncountedRounds[lang](
    rounds.uncounted.map((one) => factValueText(one, lang)).join(' ; '),
  );
  const stated = BigInt(statedTotal ?? 0);
  const isComplete = stated > rounds.cents;
  const euroCents = isComplete ? stated : rounds.cents;
  return euroCents === 0n ? uncounted : `${totalText({ euroCents, isComplete }, lang)} (${uncounted})`;
}

function linesOf({ lang }: Visit, fields: readonly Field[], answer: Answer, known: Known): Line[] {
  const { year, holdings, accepted } = known;
  const w = inLang(answerWords, lang);
  const values = allValues(answer);
  const held = holdings.byActor.get(answer.actorId);
  const originals = originalTexts(fields, answer, lang);
  const cleared = awaitsDecision(answer) ? columnsToClear(answer, accepted, holdings) : [];
  return fields
    .filter((field) => field.key in values || originals.has(field))
    .map((field) => {
      const { key } = field;
      const text = (
        value: CellValue | undefined,
        notes: readonly (string | false | undefined)[],
        instead?: string | null,
      ): string =>
        [
          instead ?? (valueText(field, value ?? null, lang) || w.blank),
          ...notes.flatMap((note) => (note ? `(${note})` : [])),
        ].join(' ');
      const isSecret = held?.confidential.includes(key);
      const source =
        key.startsWith('question_') && (held?.values[key] ?? null) === null ? accepted : undefined;
      const before = held?.lastYear[key] ?? null;
      const isJump = answer.state !== 'accepted' && isLargeJump(key, before, values[key] ?? null);
      const [original, column] = [originals.get(field), holdings.columns.get(key)];
      const isDropped = profileKeys.includes(key) && !(key in values);
      const given = text(isDropped ? held?.values[key] : values[key], [
        original !== undefined && w.original(original),
        (isSecret || key in answer.confidential) && w.confidential,
        ...(key === 'raised'
          ? roundNotes(values[key] ?? null, held?.rounds ?? null, key in answer.confidential, lang)
          : []),
        column &&
          cleared.includes(column) &&
          Boolean(held?.values[key]) &&
          w.clearsColumn(column.label[lang]),
        isJump && w.jump,
        unappliedNote(answer, key, known, lang),
      ]);
      return {
        label: field.label[lang],
        current: text(
          source?.confidential[key] ?? source?.answers[key] ?? held?.values[key],
          [
            (isSecret || (source && key in source.confidential)) && w.confidential,
            before !== null && w.lastYear(year - 1, valueText(field, before, lang)),
          ],
          key === 'raised' && held ? partialFunds(held, lang) : null,
        ),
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

function CorrectionLink({
  visit,
  campaign,
  answer,
}: {
  visit: Visit;
  campaign: Campaign;
  answer: Answer;
}): VNode {
  return (
    <p>
      <a href={visit.href(campaignPath(campaign, `reponses/correction/${answer.id}`))}>
        {answerWords.correct[visit.lang]}
        <span class="visually-hidden">, {answer.actorName}</span>
      </a>
    </p>
  );
}

/** Each answer beside what the register holds. `jumps` names the organisations with a figure far from last year's, and `newer` warns of later edits. */
export async function comparison(
  visit: Visit,
  campaign: Campaign,
  answers: readonly Answer[],
): Promise<{ readonly tables: VNode[]; readonly jumps: string[]; readonly newer: string | false }> {
  const { ctx, lang } = visit;
  const w = inLang(answerWords, lang);
  const holdings = await readHoldings(
    ctx,
    campaign,
    answers.map((one) => one.actorId),
    'team',
  );
  const logos = await actorLogos(
    ctx,
    answers.map((one) => one.slug),
  );
  const fields = [...holdings.profile, ...surveyFields(campaign), ...needFields];
  const accepted = await acceptedAnswers(ctx, campaign.id);
  const waiting = answers.filter(awaitsDecision);
  const outdated = await readOutdated(ctx, campaign, waiting);
  const blocked = await blockedNeeds(visit, waiting);
  const tables: VNode[] = [];
  const jumps: string[] = [];
  for (const answer of answers) {
    const { actorName, name, email, logo } = answer;
    const lines = linesOf(visit, fields, answer, {
      year: campaign.year,
      holdings,
      accepted: accepted.get(answer.actorId),
      outdated: outdated.get(answer.id),
      blocked,
    });
    if (lines.some((line) => line.isJump)) jumps.push(actorName);
    const label = questionnaireWords.logo[lang];
    if (logo)
      lines.push({
        label,
        current: logos.has(answer.slug) ? <Logo name={actorName} logo={logos.get(answer.slug)} /> : w.blank,
        answer: <img class="logo" src={await logoAddress(visit, logo, answers.length)} alt={label} />,
      });
    const correction =
      answer.correctedAt && w.correctedBy(answer.correctedBy ?? '', formatDay(answer.correctedAt, lang));
    const caption = [actorName, name && `${name} (${email})`, formatDay(answer.at, lang), correction]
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
    if (awaitsDecision(answer))
      tables.push(<CorrectionLink key={`${answer.id} link`} {...{ visit, campaign, answer }} />);
  }
  return { tables, jumps, newer: newerWarning(waiting, outdated, fields, lang) };
}

function newerWarning(
  answers: readonly Answer[],
  outdated: ReadonlyMap<string, Outdated>,
  fields: readonly Field[],
  lang: Lang,
): string | false {
  const labelled = [...fields, { key: 'logo', label: questionnaireWords.logo }];
  const names = answers.flatMap(({ id, actorName }) => {
    const labels = labelled.filter(({ key }) => outdated.get(id)?.has(key)).map(({ label }) => label[lang]);
    return labels.length > 0 ? `${actorName} (${labels.join(', ')})` : [];
  });
  return names.length > 0 && publishingWords.newerFields[lang](names.join(', '));
}
