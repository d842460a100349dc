import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { foldedText } from '#kit/base/text.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { List, ListColumn } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { findUnits, type NaceClass, naceClass } from '#sirene/public.ts';
import { readAwards } from '../applications/queries.ts';
import { deMinimisOn } from '../calls/ceilings.rules.ts';
import { rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords, selectionWords } from '../core/messages.ts';
import { DoneNotice, selectionForm } from '../core/selection.page.tsx';
import { presentName } from '../model/application.rules.ts';
import { isKnownByName, legalUnitOf, sirenOf } from '../model/beneficiary.rules.ts';
import { regimeOf, suppliedAidNumber } from '../model/de-minimis.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { mayPay } from '../model/order.rules.ts';
import { applicationPath, deMinimisPath, inBooks } from '../model/paths.rules.ts';
import { fundingPermissions, withAnyMandate } from '../model/rights.rules.ts';
import { type Books, booksOf } from '../payments/list.page.tsx';
import { paymentWords } from '../payments/messages.ts';
import { markDeclared, unmarkDeclared } from './actions.ts';
import { aidExportNames } from './export-names.rules.ts';
import { aidStateNames, deMinimisRefusals, doneWords, registerWords } from './messages.ts';
import { readAids } from './queries.ts';
import { type Aid, numberField, versionOf } from './rules.ts';

const markPath = `${deMinimisPath}/selection/declaration`;
const unmarkPath = `${deMinimisPath}/selection/retrait`;
const tones = { late: 'error', due: 'todo', changed: 'warning', declared: 'success' };

/** GET /financements/de-minimis */
export const showRegister: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(registerWords, lang);
  const books = await booksOf(visit);
  const other = books.envelopes.find((one) => one.standing !== books.standing)?.standing;
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    notice: rehearsalNotice(books.standing, lang),
    actions: other ? [{ path: inBooks(deMinimisPath, other), label: paymentWords[other][lang] }] : [],
    body: (
      <>
        <DoneNotice visit={visit} messages={doneWords} />
        {await listView(visit, await registerList(visit, books))}
        <p class="muted">{w.note}</p>
      </>
    ),
  });
};

/** The earliest deadline first, then what is declared. */
export async function registerList(visit: Visit, books?: Books): Promise<List<Aid>> {
  const { ctx, lang } = visit;
  const w = inLang(registerWords, lang);
  const { envelopes, standing } = books ?? (await booksOf(visit));
  const shown = envelopes.filter((one) => one.standing === standing);
  const awards = await readAwards(ctx, (call) => shown.some((one) => one.id === call.envelope.id));
  const aids = await readAids(ctx, awards, actionContextOf(visit).today);
  const order = (aid: Aid): string => aid.deadline ?? '9999';
  return {
    path: deMinimisPath,
    title: w.title,
    fileName: standing === 'real' ? 'de-minimis' : 'de-minimis-repetition',
    exportNames: aidExportNames,
    count: w.count,
    rows: aids.sort((a, b) => order(a).localeCompare(order(b))),
    key: (one) => one.award.id,
    name: nameOf,
    alsoSearched: (one) => foldedText(presentName(one.award)),
    columns: columnsOf(visit, shown, await sectorsOf(visit, aids)),
    keptParameters: ['livres'],
    empty: { title: w.none, text: w.noneHint },
    actions: mayWithAny(visit.viewer, fundingPermissions, 'orders.answer')
      ? [
          { path: markPath, label: w.mark },
          { path: unmarkPath, label: w.unmark },
        ]
      : [],
  };
}

const instruments = aidExportNames.instrument.values;

/** That of a grant is its amount. Null until the manager records another instrument's. */
function equivalentOf({ award, cents, equivalent }: Aid): Cents | null {
  return award.instrument === 'grant' ? cents : equivalent;
}

function nameOf({ award }: Aid): string {
  return `${presentName(award)}, ${award.title}`;
}

/** By SIREN. */
async function sectorsOf({ ctx }: Visit, aids: readonly Aid[]): Promise<Map<string, NaceClass | null>> {
  const units = await findUnits(
    ctx,
    [...new Set(aids.map((one) => legalUnitOf(one.award)))],
    'as shown',
    'head only',
  );
  return new Map(units.map((unit) => [unit.siren, naceClass(unit)]));
}

function AidState({ lang, aid: { state, declaration, number } }: { lang: Lang; aid: Aid }): VNode {
  return (
    <div>
      <span class="badge" data-tone={tones[state]}>
        {aidStateNames[state][lang]}
      </span>
      <p>{declaration ? `${formatPartialDate(declaration.day, lang)}, ${number}` : number}</p>
      {declaration && state === 'changed' && (
        <p>
          {worded(registerWords.declaredFor, { amount: declaration.equivalent ?? declaration.cents }, lang)}
        </p>
      )}
    </div>
  );
}

function columnsOf(
  visit: Visit,
  envelopes: Books['envelopes'],
  sectors: ReadonlyMap<string, NaceClass | null>,
): ListColumn<Aid>[] {
  const { lang } = visit;
  const [w, names] = [inLang(registerWords, lang), inLang(fundingWords, lang)];
  const exported = (id: string, head: string, value: (aid: Aid) => string | null): ListColumn<Aid> => ({
    type: 'text',
    id,
    head,
    value,
    exportOnly: true,
  });
  return [
    {
      type: 'text',
      id: 'beneficiaire',
      head: names.beneficiary,
      value: (one) => one.award.beneficiary,
      cell: (one) => <a href={visit.href(applicationPath(one.award.id))}>{nameOf(one)}</a>,
    },
    exported('identifiant', w.identifier, (one) =>
      isKnownByName(one.award) ? sirenOf(one.award) : legalUnitOf(one.award),
    ),
    exported('projet', names.project, (one) => one.award.title),
    { type: 'money', id: 'montant', head: names.amount, value: (one) => one.cents },
    { type: 'date', id: 'octroi', head: w.grantedOn, value: (one) => one.award.decision.day, filter: true },
    exported('autorite', w.authority, (one) => one.award.call.envelope.funder.name),
    exported('siret-autorite', w.authoritySiret, (one) => one.award.call.envelope.funder.siret),
    exported(
      'gestionnaire',
      names.manager,
      ({ award }) => managerOn(award.call.envelope, award.decision.day)?.name ?? null,
    ),
    exported('instrument', names.instrument, (one) => instruments[one.award.instrument][lang]),
    exported('nace', w.sector, (one) => sectors.get(legalUnitOf(one.award))?.code ?? null),
    exported('reglement', w.regulation, (one) =>
      worded(
        aidExportNames.reglement.values.name,
        deMinimisOn(one.award.decision.day, regimeOf(one.award)),
        lang,
      ),
    ),
    {
      type: 'choice',
      id: 'enveloppe',
      head: names.envelope,
      value: (one) => one.award.call.envelope.slug,
      choices: envelopes.map((one) => ({ value: one.slug, label: one.name[lang] })),
      filter: true,
      exportOnly: true,
    },
    {
      type: 'date',
      id: 'echeance',
      head: w.deadline,
      value: (one) => one.deadline,
      cell: (one) => one.deadline && formatPartialDate(one.deadline, lang),
    },
    {
      type: 'choice',
      id: 'etat',
      head: names.state,
      value: (one) => one.state,
      choices: stateChoices(inLang(aidStateNames, lang), meaningsOfTones(tones)),
      cell: (one) => <AidState lang={lang} aid={one} />,
      filter: true,
    },
    {
      type: 'date',
      id: 'declaration',
      head: w.declaredOn,
      value: (one) => one.declaration?.day ?? null,
      exportOnly: true,
    },
    exported('numero', w.aidNumber, (one) => one.number),
    exported('version-nace', w.sectorVersion, (one) => sectors.get(legalUnitOf(one.award))?.version ?? null),
    { type: 'money', id: 'equivalent', head: w.equivalent, value: equivalentOf },
    {
      type: 'links',
      head: w.actions,
      cell: ({ award, state }) =>
        withAnyMandate(actionContextOf(visit), (one) => mayPay(one, award)) && (
          <a href={visit.href(`${inBooks(markPath, award.call.envelope.standing)}&ligne=${award.id}`)}>
            {state === 'declared' ? w.edit : w.mark}
          </a>
        ),
    },
  ];
}

export const markForm = selectionForm({
  list: (visit) => registerList(visit),
  applies: (_row: Aid): _row is Aid => true,
  version: versionOf,
  page: (visit, aids) => {
    const { lang } = visit;
    const w = inLang(registerWords, lang);
    const { today } = actionContextOf(visit);
    const days = new Set(aids.map((one) => (one.state === 'declared' ? one.declaration?.day : today)));
    return {
      title: w.mark,
      lead: w.markLead,
      button: selectionWords.save[lang],
      before: (
        <ul>
          {aids.map((one) => (
            <li key={one.award.id}>{`${nameOf(one)} (${formatAmount(one.cents, lang)}), ${one.number}`}</li>
          ))}
        </ul>
      ),
      saved: {
        day: days.size === 1 ? [...days][0] : null,
        ...Object.fromEntries(
          aids.map((one) => [
            numberField(one),
            one.number === suppliedAidNumber(one.award) ? '' : one.number,
          ]),
        ),
      },
      questions: [
        { kind: 'day', name: 'day', label: w.declaredOn },
        {
          kind: 'group',
          name: 'numbers',
          label: w.aidNumbers,
          hint: w.aidNumbersHint,
          folded: true,
          questions: aids.map((one) => ({
            kind: 'text',
            name: numberField(one),
            label: `${nameOf(one)} (${formatAmount(one.cents, lang)})`,
            width: 'medium',
            optional: true,
          })),
        },
      ],
    };
  },
  act: markDeclared,
  refusals: deMinimisRefusals,
  done: 'declaration',
});

export const unmarkForm = selectionForm({
  list: (visit) => registerList(visit),
  applies: (row: Aid): row is Aid => row.declaration !== null,
  version: versionOf,
  page: ({ lang }, aids) => ({
    title: registerWords.unmark[lang],
    lead: registerWords.unmarkLead[lang],
    before: (
      <ul>
        {aids.map((one) => (
          <li key={one.award.id}>{nameOf(one)}</li>
        ))}
      </ul>
    ),
  }),
  act: unmarkDeclared,
  refusals: deMinimisRefusals,
  done: 'retrait',
});
