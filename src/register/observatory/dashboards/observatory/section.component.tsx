import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { filterParameters } from '#register/actors/model/filters.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import type { Board } from '../dashboard.queries.ts';
import { readYear } from '../request.rules.ts';
import { observatoryAnswers } from './answers.component.ts';
import { observatoryWords } from './messages.ts';
import { readObservatory } from './queries.ts';
import { observatoryPath, sinceParameter } from './rules.ts';

/** Undefined unless the address gives a year that has begun on that day. */
export function askedSince({ url }: Visit, day: string): number | undefined {
  const year = readYear(url.searchParams.get(sinceParameter) ?? '');
  return typeof year === 'number' && year <= Number(day.slice(0, 4)) ? year : undefined;
}

function SinceForm({ visit, board, since }: { visit: Visit; board: Board; since: number }): VNode {
  const w = inLang(observatoryWords, visit.lang);
  const typed = visit.url.searchParams.get(sinceParameter)?.trim() || String(since);
  const isWrong = typed !== String(since);
  // Turbo would drop the anchor, and show the top of the page.
  return (
    <form
      class="search-box no-print"
      method="get"
      action={`${visit.href(picturePaths.dashboard)}#outcomes`}
      data-turbo="false"
    >
      {[...filterParameters(board.asked), ...board.extra].map(([name, value]) => (
        <input key={`${name} ${value}`} type="hidden" name={name} value={value} />
      ))}
      <div class="field">
        <label for="since">{w.since}</label>
        {isWrong && (
          <p class="field-error" id="since-error">
            {w.sinceInvalid}
          </p>
        )}
        <input
          id="since"
          name={sinceParameter}
          type="text"
          inputmode="numeric"
          maxlength={4}
          value={typed}
          aria-describedby={isWrong ? 'since-error' : undefined}
        />
      </div>
      <button class="button" data-kind="secondary" type="submit">
        {w.show}
      </button>
    </form>
  );
}

/** On the territory's own dashboard. Each figure leads to its definition and its companies. */
export async function observatorySection(visit: Visit, board: Board): Promise<VNode | null> {
  if (!board.measured) return null;
  const { day } = board.measured;
  const since = askedSince(visit, day);
  const observatory = await readObservatory(visit.ctx, day, { filters: board.filters, since });
  const answers = Object.entries(observatoryAnswers(observatory, visit.lang)).filter(
    ([topic, { figures }]) => figures.length > 0 || (topic === 'outcomes' && observatory.dated > 0),
  );
  if (answers.length === 0) return null;
  const query = addressWith(
    '',
    board.asked,
    since ? [...board.extra, [sinceParameter, String(since)]] : board.extra,
  );
  return (
    <>
      {answers.map(([topic, { title, figures, coverage }], at) => (
        <div key={topic} id={at === 0 ? 'parcours' : undefined} class="stack" data-gap="small">
          <h2 id={topic === 'outcomes' ? topic : undefined}>{title}</h2>
          <ul class="figures" data-kind="amounts">
            {figures.map(({ key, label, text, note }) => (
              <li key={key} class="figure" data-answer={key}>
                <p class="figure-label">
                  <a href={visit.href(`${observatoryPath}/${key}${query}`)}>{label}</a>
                </p>
                <p class="figure-value">
                  <span class="figure-number">{text}</span>
                </p>
                {note && key !== 'creees' && <p class="figure-perimeter">{note}</p>}
              </li>
            ))}
          </ul>
          <p class="muted">{coverage}</p>
          {topic === 'outcomes' && <SinceForm visit={visit} board={board} since={observatory.since} />}
        </div>
      ))}
    </>
  );
}
