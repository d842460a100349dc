import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { recordPermissions } from '../core/permissions.ts';
import { attendanceForm } from './attendance.page.ts';
import { countForm } from './count.page.ts';
import { postCorrectionSent, showCorrections } from './list.page.tsx';
import { textCorrectionForm } from './text.page.ts';

const base = '/conseil/seances/:slug/rectificatifs';
const clerk = those(recordPermissions, 'minutes.write');

export const correctionRoutes: readonly Route[] = [
  at('GET', base, everybody(), showCorrections),
  ...form(`${base}/points/:rank/scrutins/:number`, clerk, countForm),
  ...form(`${base}/points/:rank/texte`, clerk, textCorrectionForm),
  ...form(`${base}/presences/:number`, clerk, attendanceForm),
  at('POST', `${base}/transmissions/:number`, clerk, postCorrectionSent),
];
