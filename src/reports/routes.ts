import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { reportPermissions } from './core/permissions.ts';
import { formats, publicPath, teamPath } from './core/rules.ts';
import { newReportForm, reportForm } from './editing/form.page.ts';
import { deletionForm, showTeamReports, withdrawalForm } from './editing/overview.page.tsx';
import { downloadDraft, type LabelMeasures, postPublication, showPreview } from './editing/preview.page.tsx';
import {
  downloadReport,
  showReport,
  showReportLogo,
  showReportPhoto,
  showReports,
} from './reading/report.page.tsx';

const team = those(reportPermissions, 'annual_report.manage');
const report = `${teamPath}/:year`;

export const reportRoutes = (labelMeasures: LabelMeasures): readonly Route[] => [
  at('GET', publicPath, everybody(), showReports, { steady: true }),
  at('GET', `${publicPath}/:year`, everybody(), showReport, { steady: true }),
  at('GET', `${publicPath}/:year/logos/:hash`, everybody(), showReportLogo),
  at('GET', `${publicPath}/:year/photos/:hash`, everybody(), showReportPhoto),
  at('GET', teamPath, team, showTeamReports),
  ...form(`${teamPath}/nouveau`, team, newReportForm),
  at('GET', report, team, showPreview(labelMeasures)),
  at('POST', report, team, postPublication(labelMeasures), { job: true }),
  ...form(`${report}/modifier`, team, reportForm),
  ...form(`${report}/suppression`, team, deletionForm),
  ...form(`${report}/retrait`, team, withdrawalForm),
  ...formats.flatMap((format) => [
    at('GET', `${publicPath}/:year/rapport.${format}`, everybody(), downloadReport(format)),
    at('GET', `${report}/rapport.${format}`, team, downloadDraft(format, labelMeasures)),
  ]),
];
