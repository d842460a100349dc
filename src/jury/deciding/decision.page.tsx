import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, type WithValues } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Button, FormSpec } from '#kit/forms/form-spec.ts';
import { mailConditions } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { type CallKind, decisionPath, juryPath } from '../model/call.rules.ts';
import { juryFrame } from '../panels/access.page.ts';
import { juryWords } from '../panels/messages.ts';
import { AbstentionNotice } from '../ranking/abstentions.component.tsx';
import { balanceText, sizeText } from './balance.rules.ts';
import { sheetFields } from './fields.component.tsx';
import { choices, totalOf } from './line.rules.ts';
import { choiceNamesFor, decidingRefusals, decidingWords } from './messages.ts';
import { DecidedRows, inTable, nameOf } from './rows.component.tsx';
import { advisedChoice, hasFreedRoom, type PlannedRow, type SheetAnswers } from './rules.ts';
import { loadSheet, type Preview, type Sheet, sheetFaults, submitSheet } from './sheet.page.ts';

function fieldsOf(visit: Visit, sheet: Sheet): FormField<SheetAnswers> {
  const { deciding, rows, checks, preview } = sheet;
  const fields = sheetFields(visit.lang, sheet);
  const asked = { ...fields, rows: inTable(fields.rows, { visit, rows, limit: deciding.limit, checks }) };
  // Folded under a preview, so that the button that confirms comes right after it.
  const folded = preview && ask.section(decidingWords.change, asked, { kind: 'group', folded: 'always' });
  return ask.group<SheetAnswers>(folded ?? asked).check(() => sheetFaults(sheet));
}

function formOf({ lang }: Visit, sheet: Sheet): WithValues<FormSpec, SheetAnswers> {
  const w = inLang(decidingWords, lang);
  const {
    call,
    deciding: { limit },
    preview,
  } = sheet;
  const confirm: Button[] = preview ? [{ label: w.confirm, name: 'lineConfirm', value: preview.hash }] : [];
  return {
    path: decisionPath(call),
    hidden: { seen: sheet.seen },
    // Enter presses a form's first button: this one changes no choice and decides nothing.
    intro: (
      <p>
        <button type="submit" class="button" data-kind="secondary" name="lineStep" value="recompute">
          {w.recompute}
        </button>
      </p>
    ),
    values: sheet.answers,
    button: [{ label: w.preview, kind: preview ? 'secondary' : undefined }, ...confirm],
    // The preview answers the POST itself, without a redirection.
    data: { turbo: 'false', deciding: limit?.unit ?? 'any', left: String(limit?.left ?? 0n) },
  };
}

function PreviewSection({ lang, sheet, preview }: { lang: Lang; sheet: Sheet; preview: Preview }): VNode {
  const w = inLang(decidingWords, lang);
  const { rows, deciding } = sheet;
  const { target } = sheet.answers.settings;
  const sized = (size: bigint): string => sizeText(size, deciding.limit, lang);
  const positions = new Map(preview.waiting.map((one) => [one.applicationId, one.position]));
  const positionOf = (row: PlannedRow): number => positions.get(row.id) ?? 0;
  const textOf = (row: PlannedRow): string => {
    if (row.choice === 'waiting') return `${positionOf(row)}. ${nameOf(row)}`;
    const hasAmount = row.choice === 'chosen' && deciding.limit?.unit === 'cents';
    return hasAmount ? `${nameOf(row)}, ${formatAmount(row.size, lang)}` : nameOf(row);
  };
  const groups = Map.groupBy(
    rows.toSorted((a, b) => positionOf(a) - positionOf(b)),
    (row) => row.choice,
  );
  return (
    <section>
      <Notice
        kind={preview.isOutdated ? 'warning' : 'info'}
        role="status"
        text={preview.isOutdated ? w.previewChanged : w.notYet}
      />
      <h2>{w.preview}</h2>
      <p>
        <strong>{balanceText(rows, deciding.limit, lang)}</strong>
      </p>
      {target !== null && totalOf(rows) > target && (
        <Notice kind="warning" text={w.overTarget(sized(totalOf(rows)), sized(target))} />
      )}
      {choices
        .filter((choice) => groups.has(choice))
        .map((choice) => (
          <details key={choice} open={choice !== 'later'}>
            <summary>{`${choiceNamesFor(deciding.limit)[choice][lang]} (${groups.get(choice)?.length})`}</summary>
            {choice === 'waiting' && <p class="muted">{w.waitingHint}</p>}
            <ul>
              {groups.get(choice)?.map((row) => (
                <li key={row.id}>{textOf(row)}</li>
              ))}
            </ul>
          </details>
        ))}
      {preview.view}
    </section>
  );
}

/** Says what confirming the form would do, from the same rows as the table. */
function FreedRoom({ lang, sheet: { rows, state, deciding } }: { lang: Lang; sheet: Sheet }): VNode | null {
  const { limit } = deciding;
  const open = new Set(rows.map((row) => row.id));
  if (!hasFreedRoom(state.waiting, limit?.left ?? null, (id) => open.has(id))) return null;
  const w = inLang(decidingWords, lang);
  const chosen = rows
    .filter((row) => row.choice === 'chosen')
    .map((row) =>
      limit?.unit === 'cents' ? `${nameOf(row)}, ${formatAmount(row.size, lang)}` : nameOf(row),
    );
  const outcome =
    chosen.length === 0 ? w.nonePreselected : w.preselected(chosen.join(lang === 'fr' ? ' ; ' : '; '));
  return <Notice kind="info" text={`${limit?.unit === 'places' ? w.placeFreed : w.freed} ${outcome}`} />;
}

function Notices({ visit, sheet }: { readonly visit: Visit; readonly sheet: Sheet }): VNode {
  const w = inLang(decidingWords, visit.lang);
  const { call, jury, rows, deciding, state } = sheet;
  const tied = rows.filter((row) => row.side === 'tied');
  const advised = rows.filter((row) => row.choice !== null && row.choice === advisedChoice(row));
  const isForPlaces = deciding.limit?.unit === 'places';
  const { round = call, isClosed = true } = state.ranking ?? {};
  const isScoring = !isClosed && rows.some((row) => row.reviews + (row.abstained ?? 0) < row.assigned);
  return (
    <>
      {!jury && (
        <p>
          {w.noJury} <a href={visit.href(juryPath(call))}>{w.setUpJury}</a>
        </p>
      )}
      {round.firstRound && (
        <p>
          {w.secondRound} <a href={visit.href(juryPath(round))}>{juryWords.secondJury[visit.lang]}</a>
        </p>
      )}
      {isScoring && <Notice kind="warning" text={w.stillScoring} />}
      {isForPlaces && !isScoring && !isClosed && <Notice kind="info" text={w.scoringOpen} />}
      <AbstentionNotice visit={visit} call={round} rows={rows} />
      <FreedRoom lang={visit.lang} sheet={sheet} />
      {tied.some((row) => row.choice === null) && (
        <Notice kind="warning" text={w.tie(tied.map(nameOf).join(', '))} />
      )}
      {advised.length > 0 && <Notice kind="info" text={w.adviceFirst(advised.map(nameOf).join(', '))} />}
      {deciding.notices}
      {deciding.stillOpen && <Notice kind="warning" text={`${deciding.stillOpen} ${w.moreMayCome}`} />}
    </>
  );
}

/** GET and POST /jurys/:kind/:call/decision */
export function decisionScreens(kinds: readonly CallKind[]): { show: Screen; post: Screen } {
  const load = (visit: Visit): Promise<Sheet> => loadSheet(kinds, visit);
  const { Form, postOn } = fieldForm<Sheet, string, Sheet | null, FormField<SheetAnswers>>({
    load,
    fields: fieldsOf,
    form: formOf,
    mails: async (visit, { call, rows }) => {
      const told = rows.filter(
        ({ choice, position }) => choice !== 'later' && !(choice === 'waiting' && position !== null),
      );
      const kind = found(kinds.find((one) => one.key === call.kind));
      return {
        to: await kind.countApplicants(
          visit,
          call,
          told.map((row) => row.id),
        ),
        when: mailConditions.confirmed,
      };
    },
    act: submitSheet,
    refusals: decidingRefusals,
    statuses: { RANKING_CHANGED: 409 },
    back: (_, { call }) => `${decisionPath(call)}?fait=oui`,
    next: (sheet, visit, { call }) =>
      sheet ? Promise.resolve(draw(visit, sheet)) : `${decisionPath(call)}?fait=oui`,
  });
  function draw(visit: Visit, sheet: Sheet): Response {
    const { lang } = visit;
    const w = inLang(decidingWords, lang);
    const { deciding, rows, preview, state } = sheet;
    const { limit } = deciding;
    const { target } = sheet.answers.settings;
    return page(visit, {
      ...juryFrame(visit, sheet),
      title: juryWords.deciding[lang],
      heading: { lead: w.lead },
      notice: visit.url.searchParams.has('fait') && {
        kind: 'success',
        text: (
          <>
            {w.done} <a href={visit.href(sheet.call.path)}>{w.nextStep}</a>
          </>
        ),
      },
      body: (
        <>
          {preview && <PreviewSection lang={lang} sheet={sheet} preview={preview} />}
          <h2>{w.toDecide}</h2>
          {limit && (
            <dl class="facts">
              <Fact term={w[limit.unit]}>{sizeText(limit.left, limit, lang)}</Fact>
              {target !== null && (
                <Fact term={limit.unit === 'cents' ? w.targetCents : w.targetPlaces}>
                  {sizeText(target, limit, lang)}
                </Fact>
              )}
            </dl>
          )}
          {rows.length === 0 ? (
            <p class="muted">{w.nothingOpen}</p>
          ) : (
            <>
              <Notices visit={visit} sheet={sheet} />
              <Form visit={visit} thing={sheet} />
            </>
          )}
          <DecidedRows
            visit={visit}
            deciding={deciding}
            rows={state.scored.filter((one) => !one.application.isOpen)}
          />
        </>
      ),
    });
  }
  return { show: async (visit) => draw(visit, await load(visit)), post: postOn(draw) };
}
