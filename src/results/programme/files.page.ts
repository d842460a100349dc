import type { Screen, Visit } from '#kit/http/visit.ts';
import { downloadResults } from '../core/download.page.ts';
import type { Figure } from '../core/figure.rules.ts';
import type { FileFigure, ProgrammeFile } from '../core/file.rules.ts';
import { figuresCsv, fileDefinitions, fileFigures } from '../core/files.component.ts';
import { resultWords } from '../core/messages.ts';
import type { Format } from '../core/period.rules.ts';
import { findProgrammeOffice } from '../core/queries.ts';
import { programmeDocument } from './document.component.ts';
import { programmeWords as w } from './messages.ts';
import { publishedAxes, readProgrammeResults } from './queries.ts';
import { allFigures, type ProgrammeResults } from './rules.ts';

function programmeFile(visit: Visit, results: ProgrammeResults): ProgrammeFile {
  const { period } = results;
  const written = (figures: readonly Figure[]): FileFigure[] => fileFigures(visit, period, figures);
  return {
    year: period.year,
    day: period.day,
    status: period.status ?? null,
    axes: results.axes.map((axis) => ({ ...axis, figures: written(axis.figures) })),
    outsideAxes: written(results.outsideAxes),
    territories: results.labelRows.map(({ key, name, label, figures, territoryId }) => ({
      key,
      name,
      label,
      figures: written(figures),
      territoryId,
    })),
    elsewhere: written(results.elsewhere),
    total: written(results.total),
    governance: results.governance,
    definitions: fileDefinitions(allFigures(results)),
  };
}

function programmeCsv(visit: Visit, results: ProgrammeResults): string {
  const { lang } = visit;
  return figuresCsv(visit, results.period, [
    ...results.axes.map((one) => ({ ...one, scope: 'axis', name: one.name[lang] }) as const),
    { scope: 'axis', key: 'other', name: w.outsideAxes[lang], figures: results.outsideAxes },
    ...results.labelRows.map((one) => ({ ...one, scope: 'territory', name: one.name[lang] }) as const),
    { scope: 'elsewhere', key: '', name: w.elsewhere[lang], figures: results.elsewhere },
    { scope: 'total', key: '', name: resultWords.total[lang], figures: results.total },
  ]);
}

/** GET /programme.pdf, /programme.csv and /programme.json, with `annee`. */
export function downloadProgramme(format: Format): Screen {
  return (visit) =>
    downloadResults(visit, format, async (period) => {
      const results = await readProgrammeResults(visit.ctx, period, await publishedAxes(visit.ctx));
      const office = await findProgrammeOffice(visit.ctx);
      return {
        name: 'programme',
        issuerId: office?.id ?? null,
        pdf: () => programmeDocument(visit, results, office?.name ?? visit.site.identity.name),
        csv: () => programmeCsv(visit, results),
        json: () => programmeFile(visit, results),
      };
    });
}
