import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card } from '#kit/ui/record/card.tsx';
import { deliberationWords } from '../deliberations/messages.ts';
import { type DeliberationScdl, extractPath } from '../deliberations/scdl/mapping.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { deliberationExports, type ExportLine, exportNames } from './files.rules.ts';
import { exportWords } from './messages.ts';

/** The files of a thing, each a link, or the reason why there is none. */
export function ExportList({
  visit,
  lines,
}: {
  visit: Pick<Visit, 'lang' | 'href'>;
  lines: readonly ExportLine[];
}) {
  const w = inLang(exportWords, visit.lang);
  return (
    <ul class="stack" data-gap="small">
      {lines.map(({ format, address, missing }) => {
        const name = exportNames[format][visit.lang];
        return (
          <li key={format}>
            {missing === null ? (
              <a href={visit.href(address)} data-turbo="false">
                {name}
              </a>
            ) : (
              w.noFile(name, missing[visit.lang])
            )}
          </li>
        );
      })}
    </ul>
  );
}

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly deliberation: Deliberation;
  readonly scdl: DeliberationScdl;
}

/** Where this deliberation stands in open data: its row, or each reason why there is none (GRE-04). */
export function DeliberationData({ visit, deliberation, scdl }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  const exports = inLang(exportWords, visit.lang);
  return (
    <Card id="data" title={w.data}>
      {scdl.row === null ? <ScdlRefusals visit={visit} scdl={scdl} /> : <p>{w.rowExported}</p>}
      {scdl.notes.length > 0 && (
        <ul>
          {scdl.notes.map(({ code, note }) => (
            <li key={code}>{note[visit.lang]}.</li>
          ))}
        </ul>
      )}
      <ul class="stack" data-gap="small">
        <li>
          <a href={visit.href(extractPath(deliberation.slug))}>{w.extractPdf}</a>
        </li>
        <li>
          <a href={visit.href('/conseil/deliberations.json')}>{w.jsonHasAll}</a>
        </li>
        <li>
          <a href={visit.href(scdlPath(deliberation))}>
            {deliberation.standing === 'rehearsal' ? w.csvRehearsal : w.csvFile}
          </a>
        </li>
      </ul>
      <p class="muted">{exports.scdlLacks}</p>
      <h3>{exports.standards}</h3>
      <p>{exports.standardsLead}</p>
      <ExportList visit={visit} lines={deliberationExports(deliberation)} />
    </Card>
  );
}

/** The SCDL file that this deliberation belongs to: rehearsals never mix with what was really decided. */
function scdlPath({ standing }: Pick<Deliberation, 'standing'>): string {
  return standing === 'rehearsal' ? '/conseil/deliberations-repetition.csv' : '/conseil/deliberations.csv';
}

export function ScdlRefusals({ visit, scdl }: Pick<Props, 'visit' | 'scdl'>) {
  const w = inLang(deliberationWords, visit.lang);
  return (
    <>
      <p>{w.rowRefused}</p>
      <ul>
        {scdl.refusals.map(({ code, reason }) => (
          <li key={code}>{reason[visit.lang]}</li>
        ))}
      </ul>
    </>
  );
}
