// The texts, tables and pictures of a designed document (`designed-document.ts`). It follows `shapes.typ`.
#let soft = rgb("#41545d")
#let line-colour = rgb("#d5dddf")
#let alert = rgb("#a8330f")
#let wash = rgb(data.colours.wash)
#let deep = rgb(data.colours.deep)
// For decoration only: it may be too pale for text.
#let own = rgb(data.at("colour", default: data.colours.accent))
#let margin = 2cm

// Small text. Its lines are paragraphs, so that a screen reader stops between them.
#let small(..lines, size: 9pt, fill: soft) = for line in lines.pos().filter(it => it not in ("", none)) {
  par(leading: 0.45em, text(size: size, fill: fill, line))
}

// With `sticky`, the last one stays on the page where the next block starts.
#let paragraphs(body, sticky: false) = {
  let all = body.split(regex("\n{2,}"))
  for (rank, each) in all.enumerate(start: 1) {
    if sticky and rank == all.len() { block(sticky: true, par(text(each))) } else { par(text(each)) }
  }
}

#let draw-text(it) = {
  if it.kind == "heading" { heading(level: it.level, it.text) }
  if it.kind == "runs" {
    par(for run in it.runs {
      let piece = text(run.text)
      if run.bold { piece = strong(piece) }
      if run.italic { piece = emph(piece) }
      if run.link == none or run.text.trim() == "" { piece } else { link(run.link, underline(piece)) }
    })
  }
  if it.kind == "items" {
    let items = it.items.map(item => [#for each in item { draw-text(each) }])
    if it.start == none { list(..items) } else { enum(start: it.start, indent: 4pt, spacing: 0.75em, ..items) }
  }
}

#let foreword(it) = block(stroke: (left: 3pt + own), inset: (left: 0.7cm, right: 1cm, y: 3pt), {
  set text(size: 12pt, lang: it.lang)
  for each in it.blocks { draw-text(each) }
  if it.by != "" { par(text(size: 11pt, weight: "bold", fill: deep, it.by)) }
})

#let written-table(it) = {
  set text(size: it.fontSize * 1pt)
  set par(leading: 0.5em)
  // One cell that cannot be split keeps its whole row on one page.
  let long-rows = (:)
  for each in it.cells.filter(each => each.isLong) {
    for y in range(each.y, each.y + each.rowspan) { long-rows.insert(str(y), true) }
  }
  let cell(each) = table.cell(
    x: each.x, y: each.y, colspan: each.colspan, rowspan: each.rowspan, breakable: each.isLong or str(each.y) in long-rows,
    align: top + if each.isNumber { right } else { left },
    fill: if each.y < it.headerRows { if it.isRuled { wash } else { deep } },
    {
      set text(fill: if it.isRuled { deep } else { white }, weight: "semibold") if each.y < it.headerRows
      if each.runs.len() == 0 { v(0.65em) } else { draw-text((kind: "runs", runs: each.runs)) }
    },
  )
  let header = it.cells.filter(each => each.y < it.headerRows)
  let is-long(cells) = cells.any(each => each.isLong)
  // PDF/UA allows no link in a repeated header.
  let has-link = header.any(each => each.runs.any(run => run.link != none))
  let is-tall = header.any(each => each.hasManyLines)
  let repeats = it.headerRows < 4 and not is-tall and not has-link
  let breakable = it.cells.last().y > 6 or is-long(it.cells)
  // A sticky table would never be split. One that may be keeps room for its caption in an empty footer.
  let lines = it.at("captionLines", default: 0)
  let room = 0.65cm + lines * 0.55cm
  let has-room = breakable and lines > 0
  let footer = table.footer(table.cell(
    x: 0, y: calc.max(..it.cells.map(each => each.y + each.rowspan)), colspan: it.widths.len(),
    inset: 0pt, stroke: (x: none, bottom: none), v(room),
  ))
  block(above: 0.35cm, below: 0.55cm, breakable: breakable, sticky: lines > 0 and not breakable, table(
    columns: it.widths.map(share => share * 1fr),
    stroke: if it.isRuled { (_, y) => (y: 0.6pt + line-colour, ..if y in it.totalRows { (top: 1pt + ink) }) } else { 0.6pt + line-colour },
    inset: 0.6em,
    ..if header.len() > 0 { (table.header(repeat: repeats, ..header.map(cell)),) },
    ..it.cells.slice(header.len()).map(cell),
    ..if has-room { (footer,) },
  ))
  if has-room { v(-room) }
}

// A small picture is not enlarged beyond its size on a screen.
#let written-picture(it) = block(breakable: false, width: 100%, above: 0.6cm, below: 0.7cm, {
  let height = if it.picture.ratio < 1 { 11.5cm } else { 9.5cm }
  set align(center)
  photo(it.picture, width: calc.min(21cm - 2 * margin, height * it.picture.ratio, it.pixels * 0.75pt))
  if it.caption != "" { block(above: 0.25cm, small(it.caption)) }
})

// Pictures stand on one line, so that their captions start together. Without captions they are centred on it.
#let picture-row(it) = block(breakable: it.pictures.any(each => each.isLong), width: 100%, above: 0.5cm, below: 0.6cm, {
  let level = if it.pictures.any(each => each.caption != "") { bottom } else { horizon }
  grid(columns: it.pictures.map(each => each.cell * 1fr), align: center, ..it.pictures.map(each => {
    block(breakable: false, height: it.height * 1mm, below: 0pt, align(level, photo(each.picture, width: each.width * 1mm)))
    if each.caption != "" { block(above: 0.25cm, inset: (x: 1mm), small(each.caption)) }
  }))
})

// How many lines a paragraph such as « Tableau 2 : Planning » takes at most. 0 for any other block.
#let caption-lines(it) = {
  let words = if it.kind == "runs" { it.runs.map(run => run.text).sum(default: "") } else { "" }
  if words.len() < 400 and words.contains(regex("(?i)^\\s*(tableau|table|tab\\.)\\s*(n°\\s*)?([a-z]\\.?)?\\d")) { calc.ceil(words.len() / 85) } else { 0 }
}

// A table and its caption, above or below, share a page.
#let with-captions(blocks) = blocks.zip(blocks.slice(calc.min(1, blocks.len())) + ((kind: ""),)).map(((it, next)) => {
  if it.kind == "writtenTable" { (..it, captionLines: caption-lines(next)) }
  else if next.kind == "writtenTable" and caption-lines(it) > 0 { (..it, sticky: true) }
  else { it }
})

#let story-text(it) = {
  if it.title.trim() != "" {
    show heading: one => block(sticky: true, above: 0pt, below: 0.4cm, one.body)
    show heading: set text(size: 16pt, lang: it.titleLang)
    heading(level: 2, it.title)
  }
  set text(size: 10.5pt, lang: it.lang)
  set par(leading: 0.6em, spacing: 0.95em)
  for each in it.paragraphs { par(each) }
}

// It may not fit on one page.
#let has-many-lines(story) = story.paragraphs.join("\n").matches("\n").len() > 8

// The photograph keeps its proportions, so that nobody is cut out of it.
#let illustrated-story(it, is-left) = {
  let width = calc.min(if it.paragraphs.join().len() > 400 { 7cm } else { 8.8cm }, 6.8cm * it.picture.ratio)
  let picture = {
    block(radius: 4pt, clip: true, photo(it.picture, width: width))
    if it.picture.credit != "" { block(above: 0.18cm, small(it.picture.credit, size: 7.5pt)) }
  }
  let columns = (calc.max(width, 4cm), 1fr)
  block(breakable: has-many-lines(it), spacing: 0.75cm, grid(
    columns: if is-left { columns } else { columns.rev() }, column-gutter: 0.75cm, align: horizon,
    grid.cell(x: int(is-left), y: 0, story-text(it)),
    grid.cell(x: int(not is-left), y: 0, picture),
  ))
}

// Photographs alternate sides. Two neighbours that have none share a row.
#let stories(items) = {
  let is-left = true
  while items.len() > 0 {
    let row = (items.remove(0),)
    if row.first().picture != none {
      illustrated-story(row.first(), is-left)
      is-left = not is-left
      continue
    }
    if items.len() > 0 and items.first().picture == none { row.push(items.remove(0)) }
    block(spacing: 0.75cm, breakable: row.any(has-many-lines),
      grid(columns: (1fr,) * row.len(), gutter: 0.25cm, fill: wash, inset: 0.65cm, ..row.map(story-text)))
  }
}

#let note-label(number) = label("note-" + str(number))

// Each row has its notes, and beside them what they have in common.
#let notes(groups) = for each in groups {
  set text(size: 8.5pt)
  set par(leading: 0.42em, spacing: 0.6em)
  let texts = for note in each.notes {
    par[#text(weight: "bold", fill: deep, "[" + str(note.number) + "] " + note.label)#note-label(note.number) #text(note.text)]
  }
  block(stroke: (top: 0.6pt + line-colour), inset: (top: 0.2cm), width: 100%, spacing: 0.25cm, breakable: each.shared.len() + each.notes.map(it => it.text.len()).sum(default: 0) > 900,
    if each.shared == "" { texts } else { grid(columns: (3fr, if each.shared.len() > 120 { 2fr } else { 1fr }), column-gutter: 0.7cm, texts, par(text(fill: soft, each.shared))) })
}
