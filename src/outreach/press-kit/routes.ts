import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { outreachPermissions, pressPath } from '../core/access.rules.ts';
import { orWithdrawn } from '../missions/withdrawn.page.tsx';
import { pressSettingsForm } from '../press/form.page.ts';
import { showPressKit, showPressKitPdf } from './page.tsx';

const steady = { steady: true } as const;

export const pressKitRoutes: readonly Route[] = [
  ...['/international/missions/:slug/presse', '/international/presse', pressPath].flatMap((path) => [
    at('GET', path, everybody(), orWithdrawn(showPressKit), steady),
    at('GET', `${path}.pdf`, everybody(), orWithdrawn(showPressKitPdf), steady),
  ]),
  ...form(`${pressPath}/modifier`, those(outreachPermissions, 'press.edit'), pressSettingsForm),
];
