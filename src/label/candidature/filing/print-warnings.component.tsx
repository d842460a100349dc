import type { VNode } from 'preact';
import { recordedVotes } from '#council/public.ts';
import type { Visit } from '#kit/http/visit.ts';
import { lostWords, wordsOf } from '#kit/pdf/lost-words.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { whyEmpty } from '../dossier/embeds/empty-block.component.ts';
import { printWarningWords as words } from './print-warnings.messages.ts';
import { printWarnings, textsIn } from './print-warnings.rules.ts';
import { type Filing, readFiling } from './queries.ts';

/** A filing never fails because of the compiler. */
function lostOrNone(texts: readonly string[]): Promise<ReadonlySet<string>> {
  return lostWords(texts).catch(() => new Set<string>());
}

/** What the PDF cannot print outside the written answers: in questions, votes, letters, commitments, the steering body or files' names. */
async function otherWarnings(
  { ctx, lang, href }: Visit,
  candidature: Candidature,
  { toFreeze, signed }: Filing,
): Promise<VNode[]> {
  const { answers, letters, ...others } = frozenPart(toFreeze);
  const blocks = answers.map((one) => one.rich?.blocks);
  // Only an outside call's questions are the team's to correct.
  const { name, content } = candidature.call;
  const headings = content.criteria.map((one) => [one.name, one.questions.map(({ ask }) => ask)]);
  const call = candidature.isExternal ? [name, headings] : [];
  const { cited } = await recordedVotes(ctx, `label/candidature/${candidature.id}`);
  const votes = cited.map(({ assembly, title }) => [assembly.name, title]);
  const texts = textsIn([toFreeze.title, toFreeze.carrier, call, votes, blocks, others]);
  const letterTexts = new Map(signed.map((one) => [one.id, textsIn(one)]));
  const lost = await lostOrNone([...texts, ...[...letterTexts.values()].flat()]);
  const losesSigns = (text: string): boolean => lost.size > 0 && wordsOf(text).some((word) => lost.has(word));
  const items = texts.filter(losesSigns).map((text) => (
    <li key={text}>
      {words.SIGNS_UNPRINTABLE[lang]} <q>{text.slice(0, 80).toWellFormed()}</q>
    </li>
  ));
  for (const { id, structure } of letters) {
    if (!letterTexts.get(id)?.some(losesSigns)) continue;
    items.push(
      <li key={id}>
        <a href={href(`/candidatures/${candidature.slug}/dossier/lettres`)}>{structure}</a>
        <p>{words.letter[lang]}</p>
      </li>,
    );
  }
  return items;
}

/** The draft's answers that would print badly, each with its link. Null when there is none. */
export async function printWarningList(
  visit: Visit,
  candidature: Candidature,
  read?: Filing,
): Promise<VNode | null> {
  const { ctx, lang, href, request } = visit;
  // A filing does not wait for the compiler.
  if (request.method === 'POST') return null;
  const filing = read ?? (await readFiling(ctx, candidature));
  const { answers } = filing;
  const lost = await lostOrNone(answers.map((one) => one.text));
  const empty = new Map<string | undefined, { name: string; cause: string }>();
  for (const { block } of answers.flatMap((one) => printWarnings(one, lost)))
    if (block !== undefined) empty.set(block, await whyEmpty(visit, candidature, block));
  const items = candidature.call.content.criteria
    .flatMap((one) => one.questions)
    .flatMap(({ key, ask }) => {
      const warnings = answers
        .filter((one) => one.question === key)
        .flatMap((one) => printWarnings(one, lost));
      if (warnings.length === 0) return [];
      return (
        <li key={key}>
          <a href={href(`/candidatures/${candidature.slug}/dossier/questions/${key}`)}>{ask[lang]}</a>
          <ul>
            {warnings.map(({ code, text, block }) => {
              const name = text || empty.get(block)?.name;
              return (
                <li key={code + (block ?? text)}>
                  {words[code][lang]} {name && <q>{name}</q>} {empty.get(block)?.cause}
                </li>
              );
            })}
          </ul>
        </li>
      );
    });
  items.push(...(await otherWarnings(visit, candidature, filing)));
  if (items.length === 0) return null;
  return (
    <section aria-labelledby="print-warnings">
      <h2 id="print-warnings">{words.title[lang]}</h2>
      <ul>{items}</ul>
    </section>
  );
}
