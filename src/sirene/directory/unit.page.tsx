import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatSiren, formatSiret } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { json } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { legalFormWords, sizeWords } from '../core/codes.messages.ts';
import { unitWords } from '../units/messages.ts';
import { findUnit } from '../units/queries.ts';
import { type Establishment, editionsOf, masked, type Unit } from '../units/unit.rules.ts';
import { Activity, titleOf, Value, Values } from '../units/values.component.tsx';
import { unitJson } from './json.rules.ts';

/** The establishments of a unit, one a line. */
export function EstablishmentTable({ list, lang }: { list: readonly Establishment[]; lang: Lang }) {
  const w = inLang(unitWords, lang);
  return (
    <DataTable
      caption={w.caption}
      scroll
      rows={list}
      columns={[
        {
          head: w.siret,
          cell: (one) => (
            <>
              {formatSiret(one.siret)}
              {one.role === 'head' && <small>{` ${w.role}`}</small>}
            </>
          ),
        },
        { head: w.state, cell: (one) => <State one={one} lang={lang} /> },
        { head: w.address, cell: (one) => <Address one={one} lang={lang} /> },
        {
          head: w.signs,
          cell: (one) => (
            <Values texts={[...(one.tradeName === null ? [] : [one.tradeName]), ...one.signs]} lang={lang} />
          ),
        },
        { head: w.activity, cell: (one) => <Activity naf={one.naf} lang={lang} /> },
      ]}
    />
  );
}

function State({ one, lang }: { one: Establishment; lang: Lang }) {
  const w = inLang(unitWords, lang);
  if (one.state === null) return <Value text={null} lang={lang} />;
  const said = one.state === 'active' ? w.open : w.closed;
  const since = one.state === 'active' ? one.createdOn : one.closedOn;
  return (
    <>
      {said} {since !== null && <small class="muted">{w.since(formatPartialDate(since, lang))}</small>}
    </>
  );
}

/** The street, then the postcode and the town, which stays when the rest is masked. */
function Address({ one, lang }: { one: Establishment; lang: Lang }) {
  const town = one.postcode === masked ? one.commune : [one.postcode, one.commune].filter(Boolean).join(' ');
  return (
    <>
      <Value text={one.address} lang={lang} />
      {town !== null && town !== '' && (
        <>
          <br />
          <span lang="fr">{town}</span>
        </>
      )}
    </>
  );
}

/** Every fact of a legal unit; what is masked or not known says so at its place. */
export function UnitFacts({ unit, lang }: { unit: Unit; lang: Lang }) {
  const w = inLang(unitWords, lang);
  const { legalForm, sizeBand, createdOn } = unit;
  const form = legalForm === null ? undefined : legalFormWords[legalForm.slice(0, 1)]?.[lang];
  const diffusion = { full: w.full, partial: w.partial };
  return (
    <dl class="facts">
      <Fact term="SIREN">{formatSiren(unit.siren)}</Fact>
      <Fact term={w.legalName}>
        <Value text={unit.legalName} lang={lang} />
      </Fact>
      <Fact term={w.acronym}>
        <Value text={unit.acronym} lang={lang} />
      </Fact>
      <Fact term={w.usualNames}>
        <Values texts={unit.usualNames} lang={lang} />
      </Fact>
      <Fact term={w.state}>
        {unit.state === null ? <Value text={null} lang={lang} /> : w[unit.state]}
        {unit.ceasedOn !== null && ` ${w.since(formatPartialDate(unit.ceasedOn, lang))}`}
      </Fact>
      <Fact term={w.legalForm}>
        <Value text={legalForm} lang={lang} /> {form !== undefined && <small class="muted">{form}</small>}
      </Fact>
      <Fact term={w.naf}>
        <Activity naf={unit.naf} lang={lang} />
      </Fact>
      {unit.naf2025 !== null && (
        <Fact term={w.naf2025}>
          <Activity naf={{ code: unit.naf2025, nomenclature: 'NAF2025' }} lang={lang} />
        </Fact>
      )}
      <Fact term={w.size}>
        {sizeBand === null ? <Value text={null} lang={lang} /> : (sizeWords[sizeBand]?.[lang] ?? sizeBand)}
      </Fact>
      <Fact term={w.created}>
        {createdOn === null ? <Value text={null} lang={lang} /> : formatPartialDate(createdOn, lang)}
      </Fact>
      <Fact term={w.diffusion}>
        {unit.diffusion === null ? w.diffusionUnknown : diffusion[unit.diffusion]}
      </Fact>
    </dl>
  );
}

/** A table longer than this is for machines: they have the JSON. */
const shownMax = 100;

/** GET /repertoire/:siren and /repertoire/:siren.json: a legal unit as the reference has it. */
export const showUnit: Screen = async (visit) => {
  const asked = visit.params['siren'] ?? '';
  const unit = found(await findUnit(visit.ctx, asked.replace(/\.json$/, '')));
  if (asked.endsWith('.json')) return json(unitJson(unit));
  const { lang } = visit;
  const w = inLang(unitWords, lang);
  const { establishments } = unit;
  const open = establishments.filter((one) => one.state === 'active').length;
  return page(visit, {
    title: `${titleOf(unit, lang)}, SIREN ${formatSiren(unit.siren)}`,
    description: w.lead,
    heading: { kicker: w.kicker, text: titleOf(unit, lang), lead: w.lead },
    notice: unit.state === 'ceased' && {
      kind: 'warning',
      text: unit.ceasedOn === null ? w.ceasedNoDay : w.ceasedNotice(formatPartialDate(unit.ceasedOn, lang)),
    },
    body: (
      <>
        <div class="with-aside">
          <section class="stack" aria-labelledby="facts">
            <h2 id="facts">{w.facts}</h2>
            <UnitFacts unit={unit} lang={lang} />
          </section>
          <aside class="aside">
            <h2>{w.source}</h2>
            {editionsOf([unit]).map((edition) => (
              <p key={edition.title}>
                {w.attribution(edition.title, formatPartialDate(edition.publishedOn, lang))}
              </p>
            ))}
            <p>{w.staleness}</p>
            <h2>{w.reuse}</h2>
            <p>
              <a href={visit.href(`/repertoire/${unit.siren}.json`)}>{w.data}</a>
            </p>
          </aside>
        </div>
        <section class="stack" aria-labelledby="establishments">
          <h2 id="establishments">{w.establishments}</h2>
          {establishments.length === 0 ? (
            <p>{w.noEstablishment}</p>
          ) : (
            <>
              <p>
                {w.counted(establishments.length, open)}{' '}
                {establishments.length > shownMax && w.shownOnly(shownMax)}
              </p>
              <EstablishmentTable list={establishments.slice(0, shownMax)} lang={lang} />
            </>
          )}
        </section>
      </>
    ),
  });
};
