const writerPages =
  /^\/candidatures\/[^/]+\/dossier($|\.(pdf|docx)$|\/(questions|questionnaire|chiffres|pieces|images|blocs|couverture|gouvernance|lecture|responsables|verification|word)($|[/.]))/;

/** Whether an outside writer may open this page of a candidature. Takes a route's pattern or a path. */
export function isWriterPage(path: string): boolean {
  return writerPages.test(path);
}
