import type { Gate, Route } from '#kit/http/route.ts';
import { at, signedIn } from '#kit/http/route-line.ts';
import { downloadDossier, draftVersion, formats, submittedVersion, type VersionLoader } from './page.ts';

/** `dossier.pdf`, `dossier.docx` and `dossier.zip` below `folder`. `load` refuses whoever may not read that version. */
export function downloadRoutes(folder: string, gate: Gate, load: VersionLoader): Route[] {
  return formats.map((format) =>
    at('GET', `${folder}/dossier.${format}`, gate, downloadDossier(format, load)),
  );
}

export const downloadsRoutes: readonly Route[] = [
  ...downloadRoutes('/candidatures/:slug', signedIn(), draftVersion),
  ...downloadRoutes('/candidatures/:slug/depots/:number', signedIn(), submittedVersion),
];
