import type { Route } from '#kit/http/route.ts';
import { at, form } from '#kit/http/route-line.ts';
import { downloadAttachments } from './desk/archive.page.ts';
import { type DeskKind, examinationPath } from './desk/rules.ts';
import { examinationScreens } from './desk/selection.page.ts';
import { noteAddition, noteCorrection } from './notes/notes.page.tsx';

/** The desk of one kind of call, under its list's address. The list's page and `listRoutes` stay in the kind's module. */
export function deskRoutes<Row>(kind: DeskKind<Row>): Route[] {
  const { path, keyParameter, readers, examiners, noted } = kind;
  const notes = `${path}/:${keyParameter}/notes`;
  const note = keyParameter === 'id' ? 'note' : 'id';
  return [
    at('GET', `${path}.zip`, readers, downloadAttachments(kind)),
    ...form(examinationPath(path), examiners, examinationScreens(kind)),
    at('POST', notes, examiners, noteAddition(examiners, noted)),
    ...form(`${notes}/:${note}`, examiners, noteCorrection(examiners, noted, note)),
  ];
}
