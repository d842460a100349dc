import type { Gate, Route } from '#kit/http/route.ts';
import { at, signedIn } from '#kit/http/route-line.ts';
import {
  downloadComplete,
  downloadDossier,
  draftVersion,
  formats,
  submittedVersion,
  type VersionLoader,
  versionPicture,
} from './page.ts';

/** `dossier.pdf`, `dossier.docx`, `dossier.zip` and `dossier-complet.pdf` below `folder`. `load` refuses whoever may not read that version. */
function downloadRoutes(folder: string, gate: Gate, load: VersionLoader): Route[] {
  return [
    ...formats.map((format) => at('GET', `${folder}/dossier.${format}`, gate, downloadDossier(format, load))),
    at('GET', `${folder}/dossier-complet.pdf`, gate, downloadComplete(load)),
  ];
}

/** The same for a filed version, with its pictures. */
export function versionRoutes(folder: string, gate: Gate, load: VersionLoader): Route[] {
  return [
    ...downloadRoutes(folder, gate, load),
    at('GET', `${folder}/images/:image`, gate, versionPicture(load)),
  ];
}

export const downloadsRoutes: readonly Route[] = [
  ...downloadRoutes('/candidatures/:slug', signedIn(), draftVersion),
  ...versionRoutes('/candidatures/:slug/depots/:number', signedIn(), submittedVersion),
];
