import { Mark } from '#evidence/parts.tsx';
import { countryName } from '#kit/base/countries.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { formatSiren } from '#sirene/public.ts';
import type { Actor } from '../core/actor.rules.ts';
import { sourceName } from '../core/source-name.rules.ts';
import { isSizeUnknown, unknownSizeKind } from '../core/unknown-size.rules.ts';
import { kinds, layers, nameOf } from '../core/vocabulary.rules.ts';
import { type ActorField, isDenial, type ValueContent } from '../model/actor-fields.rules.ts';
import { inclusionText } from '../model/inclusion.rules.ts';
import { fieldText } from '../model/subdomain.rules.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { actorFieldNames } from './fields.messages.ts';
import { valueWords } from './values.messages.ts';
import { differentContents, type FieldTold, isDeniedNow, type ToldValue } from './values.queries.ts';

type ValueTableProps = { visit: Visit; told: FieldTold };

/** The `sme` that is stored for a company of unknown size is not what its sources say. */
export function withoutAssumedSme(actor: Pick<Actor, 'ownKind'>, told: FieldTold): FieldTold {
  if (told.field !== 'kind' || !isSizeUnknown(actor)) return told;
  const { code, parent } = unknownSizeKind;
  return {
    ...told,
    values: told.values.map((one) => (one.content === parent ? { ...one, content: code } : one)),
  };
}

/** Why the shown value is shown, in a sentence. */
export function becauseText(told: FieldTold, visit: Visit): string {
  const w = inLang(valueWords, visit.lang);
  if (told.because === 'adds_up') return isDeniedNow(told) ? w.addsUpButDenied : w.adds_up;
  if (isDeniedNow(told) && told.values.length === 1) return w.shownUnknown;
  const why = told.because === 'mark' ? w.because_mark : w[told.because];
  return isDeniedNow(told) ? `${w.shownUnknown} ${why}` : why;
}

/** The values of one field side by side, each with its source, its mark, when it was read and by what it came. */
export function ValueTable({ visit, told }: ValueTableProps) {
  const { lang } = visit;
  const w = inLang(valueWords, lang);
  const id = `values-${told.field}`;
  return (
    <DataTable
      id={id}
      caption={actorFieldNames[told.field][lang]}
      note={becauseText(told, visit)}
      dense
      rows={told.values}
      columns={[
        {
          head: w.value,
          cell: (value) => {
            const shown = value.id === told.shownId && differentContents(told) > 1;
            return (
              <>
                <bdi>{contentText(value.field, value.content, lang)}</bdi>{' '}
                {shown && (
                  <span class="badge" data-tone="success">
                    {w.shown}
                  </span>
                )}
                {told.hidden.has(value) && typeof value.content === 'string' && (
                  <span class="badge" data-tone="warning">
                    {w.hidden}
                  </span>
                )}
              </>
            );
          },
        },
        {
          head: w.source,
          text: true,
          cell: (value) => (
            <>
              <Mark visit={{ lang }} mark={value.mark} />{' '}
              <SourceLink source={value.source} lang="fr">
                {sourceName(value.source)}
              </SourceLink>
              , <span lang="fr">{value.source.publisher}</span>
              {value.source.published !== null && `, ${formatPartialDate(value.source.published, lang)}`}
            </>
          ),
        },
        { head: w.readOn, cell: (value) => formatPartialDate(value.readOn, lang) },
        { head: w.enteredBy, cell: (value) => enteredText(value, lang) },
      ]}
    />
  );
}

function enteredText({ importNumber, enteredBy, enteredAt }: ToldValue, lang: Lang): string {
  const w = inLang(valueWords, lang);
  if (importNumber !== null) return w.byImport(importNumber, formatDay(enteredAt, lang));
  return enteredBy === 'decision' ? w.byDecision(formatDay(enteredAt, lang)) : w.byLoading;
}

type FieldValuesProps = { visit: Visit; slug: string; told: readonly FieldTold[]; field: ActorField };

/** Opens the values of a fact where several sources speak of it: side by side, which is shown and why. */
export function FieldValues({ visit, slug, told, field }: FieldValuesProps) {
  const { lang } = visit;
  const w = inLang(valueWords, lang);
  const own = told.find((one) => one.field === field);
  if (own === undefined || own.values.length < 2) return null;
  // Several names or fields read in one place are one reading.
  if (own.because === 'adds_up' && new Set(own.values.map((one) => one.sourceId)).size < 2) return null;
  const rivals = own.because === 'adds_up' ? 1 : differentContents(own);
  return (
    <details>
      <summary>
        <span class={field === 'name' ? undefined : 'visually-hidden'}>
          {actorFieldNames[field][lang]}
          {lang === 'fr' ? ' : ' : ': '}
        </span>
        {rivals > 1 ? w.rivals(rivals) : w.count(own.values.length)}
      </summary>
      <ul>
        {own.values.map((value) => (
          <li key={value.id}>
            <bdi>{contentText(field, value.content, lang)}</bdi> <Mark visit={{ lang }} mark={value.mark} />{' '}
            <small class="muted">
              <SourceLink source={value.source} lang="fr" title={sourceName(value.source)}>
                {value.source.publisher}
              </SourceLink>
              , {w.readOn.toLowerCase()} {formatPartialDate(value.readOn, lang)}
              {value.id === own.shownId && rivals > 1 && `, ${w.shown}`}
            </small>
          </li>
        ))}
      </ul>
      <p>
        {becauseText(own, visit)} <a href={visit.href(`/acteurs/${slug}/valeurs#${field}`)}>{w.shortTitle}</a>
      </p>
    </details>
  );
}

/** A value as pages say it: codes by their names, dates and SIREN as they are read; a denial in words. */
export function contentText(field: ActorField, content: ValueContent, lang: Lang): string {
  if (typeof content !== 'string' && isDenial(content)) {
    const w = inLang(valueWords, lang);
    return content.not === null ? w.denied : w.deniedOne(contentText(field, content.not, lang));
  }
  if (typeof content !== 'string') return `${content.name} (${content.code})`;
  if (field === 'kind' && content === unknownSizeKind.code) return unknownSizeKind.label[lang];
  if (field === 'kind') return nameOf(kinds, content)?.[lang] ?? content;
  if (field === 'layer') return nameOf(layers, content)?.[lang] ?? content;
  if (field === 'domains') return fieldText(content, lang);
  if (field === 'inclusion') return inclusionText(content, lang);
  if (field === 'country') return countryName(content, lang);
  if (field === 'siren') return formatSiren(content);
  if (field === 'active_from' || field === 'active_until') return formatPartialDate(content, lang);
  return content;
}
