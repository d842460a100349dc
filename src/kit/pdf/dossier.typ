// The layout of a dossier (`dossier.ts`). It follows `brochure-parts.typ`.
#show heading.where(level: 1): set text(size: 21pt)
#show heading.where(level: 2): set text(size: 14.5pt)
#show heading.where(level: 2): it => block(
  sticky: true, width: 100%, above: 0.9cm, below: 0.5cm, stroke: (left: 3pt + own), inset: (left: 0.35cm, y: 3pt), it,
)
#show heading.where(level: 3): set text(size: 13.5pt, fill: deep)
#show heading.where(level: 3): set block(above: 0.7cm, below: 0.35cm)
#show heading.where(level: 4): set text(size: 12.5pt, weight: "bold", fill: deep)
#show heading.where(level: 4): set block(above: 0.55cm, below: 0.3cm)

// With `sticky`, the last one stays on the page where the next block starts.
#let paragraphs(body, sticky: false) = {
  let all = body.split(regex("\n{2,}"))
  for (rank, each) in all.enumerate(start: 1) {
    if sticky and rank == all.len() { block(sticky: true, par(text(each))) } else { par(text(each)) }
  }
}
#let block-title(body) = if body != "" {
  block(sticky: true, above: 0.7cm, below: 0.35cm, par(leading: 0.45em, text(size: 11.5pt, weight: "bold", fill: deep, body)))
}

#let cards(items, in-one-row: false) = {
  let columns = if in-one-row { calc.min(4, items.len()) } else if items.len() in (2, 4) { 2 } else { calc.min(3, items.len()) }
  let longest = calc.max(..items.map(item => item.value.clusters().len()))
  let size = if longest * columns > 54 { 14pt } else if longest * columns > 30 or items.len() > 6 { 19pt } else { 27pt }
  let card(item) = grid.cell(breakable: false, fill: wash, inset: 0.45cm, {
    set par(leading: 0.4em, spacing: 0.24cm)
    par(text(size: size, weight: "bold", fill: deep, item.value))
    v(0.06cm)
    par(text(weight: "semibold", item.label))
    small((item.note,))
  })
  block(breakable: items.len() > 6, grid(columns: (1fr,) * columns, gutter: 0.2cm, ..items.map(card)))
}

#let chart(it) = {
  block-title(it.caption)
  let rows = it.bars.map(bar => (note: "", ..bar))
  let columns = if rows.len() > column-bars { rows.chunks(calc.ceil(rows.len() / 2)) } else { (rows,) }
  block(breakable: rows.len() > 30, width: 100%, grid(columns: (1fr,) * columns.len(), column-gutter: 1cm, ..columns.map(bars)))
}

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
    fill: if each.y < it.headerRows { deep },
    {
      set text(fill: white, weight: "semibold") if each.y < it.headerRows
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
  block(above: 0.45cm, below: 0.65cm, breakable: breakable, sticky: lines > 0 and not breakable, table(
    columns: it.widths.map(share => share * 1fr),
    stroke: 0.6pt + line-colour,
    inset: 0.6em,
    ..if header.len() > 0 { (table.header(repeat: repeats, ..header.map(cell)),) },
    ..it.cells.slice(header.len()).map(cell),
    ..if has-room { (footer,) },
  ))
  if has-room { v(-room) }
}

// A small picture is not enlarged beyond its size on a screen.
#let written-picture(it) = block(breakable: false, width: 100%, above: 0.6cm, below: 0.7cm, {
  let height = if it.picture.ratio < 1 { 13cm } else { 9.5cm }
  set align(center)
  photo(it.picture, width: calc.min(21cm - 2 * margin, height * it.picture.ratio, it.pixels * 0.75pt))
  if it.caption != "" { block(above: 0.25cm, small((it.caption,))) }
})

// Pictures stand on one line, so that their captions start together. Without captions they are centred on it.
#let picture-row(it) = block(breakable: it.pictures.any(each => each.isLong), width: 100%, above: 0.5cm, below: 0.6cm, {
  let level = if it.pictures.any(each => each.caption != "") { bottom } else { horizon }
  grid(columns: it.pictures.map(each => each.cell * 1fr), align: center, ..it.pictures.map(each => {
    block(breakable: false, height: it.height * 1mm, below: 0pt, align(level, photo(each.picture, width: each.width * 1mm)))
    if each.caption != "" { block(above: 0.25cm, inset: (x: 1mm), small((each.caption,))) }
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

#let draw(it) = {
  if "firstPage" in data and it.kind == "heading" and it.level == 1 { place.flush() }
  let sticky = "sticky" in it
  if sticky and it.kind == "runs" { block(sticky: true, draw-text(it)) } else { draw-text(it) }
  if it.kind in ("paragraph", "note") { paragraphs(it.text, sticky: sticky) }
  if it.kind == "muted" { set text(size: 9.5pt, fill: soft); paragraphs(it.text) }
  if it.kind == "list" { list(..it.items.map(item => text(item))) }
  if it.kind == "facts" { terms(..it.rows.map(row => terms.item(text(row.label), text(row.value)))) }
  if it.kind == "quote" { block(stroke: (left: 2pt + line-colour), inset: (left: 0.4cm, y: 2pt), emph(it.text)) }
  if it.kind == "hash" { block(breakable: false, above: 0.9cm, small((it.label + "\n" + it.value,), size: 8.5pt)) }
  if it.kind == "figures" { cards(it.items) }
  if it.kind == "chart" { chart(it) }
  if it.kind == "map" { map(it) }
  if it.kind == "profiles" { profiles(it.items) }
  if it.kind == "writtenTable" { block-title(it.caption); written-table(it) }
  if it.kind == "writtenPicture" { written-picture(it) }
  if it.kind == "pictureRow" { picture-row(it) }
  if it.kind == "drawing" { drawing(it) }
  if it.kind == "ranking" { ranking(it.items) }
  if it.kind == "numberedNotes" { numbered-notes(it.notes) }
  if it.kind == "data" and "noted" in it {
    let is-long = it.blocks.any(each => each.at("items", default: ()).len() > if each.kind == "drawing" { 16 } else { 6 })
    let whole = block(breakable: is-long, above: 0.8cm, below: 0.8cm, width: 100%, noted-data(it, for each in it.blocks { draw(each) }))
    // A picture as wide as the page is tall. It goes to the top or the foot of a page, and the text fills the rest.
    if it.blocks.any(each => each.kind == "map" and each.places.len() == 0) {
      place(auto, float: true, clearance: 0.8cm, align(left, whole))
    } else { whole }
  }
  if it.kind == "data" and "noted" not in it {
    let is-long = it.blocks.any(each => each.at("items", default: ()).len() > 6)
    block(breakable: is-long, above: 0.7cm, below: 0.8cm, width: 100%, {
      block-title(it.title)
      for each in it.blocks { draw(each) }
      block(above: 0.4cm, small((it.source,), size: 8.5pt))
    })
  }
}

#let first-page(it) = {
  let is-drawing(each) = each.blocks.any(one => one.kind == "drawing")
  let drawings = it.blocks.filter(is-drawing)
  let is-narrow = drawings.len() > 1
  show heading: set block(above: 0pt, below: 0.35cm)
  heading(level: 1, it.title)
  block(below: 0.45cm, small((it.lead,), size: 10pt))
  block(below: 0.6cm, {
    set text(size: if it.summary.len() > 700 { 11pt } else { 12.5pt }, lang: it.lang)
    set par(leading: 0.55em, spacing: 0.85em)
    paragraphs(it.summary)
  })
  for each in it.blocks {
    if not is-drawing(each) {
      block(width: 100%, spacing: 0.6cm, noted-data(each, for one in each.blocks {
        if one.kind == "ranking" { ranking(one.items, is-brief: true) } else if one.kind == "figures" { cards(one.items, in-one-row: true) } else { draw(one) }
      }))
    } else if each == drawings.first() {
      block(spacing: 0.7cm, layout(room => {
        let (gutter, inset) = (0.2cm, 0.35cm)
        let width = (room.width + gutter) / drawings.len() - gutter - 2 * inset
        let height = calc.max(..drawings.map(one => measure(noted-head(one, is-narrow), width: width).height))
        let card(one) = noted-data(one, drawing(one.blocks.first(), is-narrow: is-narrow), is-narrow: is-narrow, head-height: height)
        grid(columns: (1fr,) * drawings.len(), gutter: gutter, fill: wash.lighten(35%), inset: inset, ..drawings.map(card))
      }))
    }
  }
}

// It is set wider and scaled down until it fits. A much longer one goes on to the next page.
#let on-one-page(body) = context {
  let (width, height) = (21cm - 2 * margin, 25.1cm)
  let ratio = range(100, 69, step: -3).map(one => one / 100).find(one => measure(body, width: width / one).height * one <= height)
  if ratio in (none, 1) { body } else {
    block(breakable: false, scale(ratio * 100%, origin: top + left, reflow: true, block(width: width / ratio, body)))
  }
}

#cover(front: {
  let it = cover-picture
  if it != none {
    place(dx: -margin, dy: -cover-top, box(width: 21cm, height: picture-height, clip: true, photo(it, width: 21cm, height: picture-height, fit: "cover")))
    place(right, dy: picture-height - cover-top + 0.3cm, small((it.credit,), size: 7.5pt, fill: white))
    v(picture-height - cover-top + 1.5cm)
  }
  let length = data.title.clusters().len()
  show title: set text(size: if length > 130 { 18pt } else if length > 60 { 27pt } else { 40pt }, weight: "bold")
  show title: set block(above: 0.9cm, below: 0.9cm)
  par(text(size: 18pt, weight: "semibold", data.subtitle))
  title(data.title)
  par(leading: 0.5em, text(size: 14pt, data.coverText))
})

#if "firstPage" in data {
  on-one-page(first-page(data.firstPage))
  if data.firstPage.blocks.len() > 0 { pagebreak(weak: true) }
}
// The first chapters share a page with the contents.
#for it in data.opening { set text(lang: it.at("lang", default: data.lang)); draw(it) }
#contents()
#if "firstPage" not in data or data.firstPage.blocks.len() == 0 { pagebreak(weak: true) }
#for it in with-captions(data.blocks) { set text(lang: it.at("lang", default: data.lang)); draw(it) }
