// What a registration's QR code gives to whoever scans it.
import assert from 'node:assert/strict';
import jsQR from 'jsqr';
import sharp from 'sharp';
import { attendanceWords } from '#events/attendance/messages.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { roleMandates } from '../harness/role-mandates.ts';
import { storedRow } from '../harness/stored.ts';
import { territoryLead } from '../harness/territories.ts';
import type { SeenPage } from '../harness/visitor.ts';
import { story } from '../harness/world.ts';

async function scan(page: SeenPage): Promise<string> {
  const svg = Buffer.from(page.root.querySelector('.event-ticket svg').outerHTML);
  const pixels = await sharp(svg).resize(400, 400).ensureAlpha().raw().toBuffer();
  const url = new URL(jsQR(new Uint8ClampedArray(pixels), 400, 400).data);
  return url.pathname + url.search;
}

story('a QR code names nobody, and checks somebody in for the event’s team alone', async (world) => {
  const [lead, holder] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const id = await publishEvent(lead, {});
  const own = await holder.post(`/agenda/${id}`, { name: 'Zqana', email: 'zqana@exemple.invalid' });
  const stored = () => storedRow(world, 'events.registration', { event_id: id });
  const [ticket, registration] = [await scan(own), String((await stored()).id)];
  assert.equal(ticket, `/territoire/evenements/${id}/presences?billet=${registration}`);
  assert.equal((await holder.get(`/agenda/inscription/${registration}`)).status, 404);

  const neighbour = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  const strangers = [holder, neighbour];
  for (const mandate of Object.values(roleMandates).filter((one) => !one.startsWith('territory-')))
    strangers.push(await world.enter(`mandate/${mandate}`));
  for (const who of strangers) {
    const answer = await who.raw(ticket);
    assert.notEqual(answer.status, 200);
    assert.doesNotMatch(await answer.text(), /zqana/i);
    await who.post(ticket, { registration, attended: 'yes' });
  }
  const theirs = `/territoires/armor${ticket.replace(id, await publishEvent(neighbour, {}, '/territoires/armor'))}`;
  const tickets = attendanceWords.tickets.fr;
  (await neighbour.post(theirs, { registration, attended: 'yes' })).shows(tickets.unknown).lacks('Zqana');
  (await lead.get(ticket)).shows(tickets.otherDay);

  world.at('2026-12-10T07:50:00Z');
  const door = await world.enter('mandate/territory-editor');
  const scanned = (await door.get(ticket)).shows('Zqana', tickets.valid);
  assert.equal((await stored()).attended, false);
  (await door.submit(scanned, `${attendanceWords.checkIn.fr}, Zqana`)).shows(tickets.checkedIn);
  assert.equal((await stored()).attended, true);
  await door.submit((await door.get(ticket)).shows(tickets.used), `${attendanceWords.undo.fr}, Zqana`);
  assert.equal((await holder.post(own.path, { act: 'cancel' })).root.querySelector('.event-ticket'), null);
  (await door.get(ticket)).shows(tickets.cancelled);
});
