// The pages of a designed document (`designed-document.ts`). It follows `designed-blocks.typ`.
#let status = data.at("status", default: none)
#let letterhead = data.letterhead
#let cover-picture = data.at("coverPicture", default: none)
#let has-cover = data.at("cover", default: false)
#let bottom-margin = 2.4cm
#let ends-with-contact = data.blocks.any(it => it.kind == "contact")

#set par(leading: 0.7em, spacing: 1.1em)
#set list(indent: 4pt, body-indent: 7pt, spacing: 0.75em)

#let stamp = if status != none { text(weight: "bold", tracking: 1pt, fill: alert, upper(status)) }
#set page(
  paper: "a4",
  margin: (x: margin, top: 2.1cm, bottom: bottom-margin),
  background: place(top, rect(width: 100%, height: 0.35cm, fill: deep)),
  footer: context if not (ends-with-contact and counter(page).get() == counter(page).final()) {
    set text(size: 8.5pt, fill: soft)
    set par(leading: 0.4em)
    let lines = (data.subtitle + " · " + data.running, letterhead.footer)
    grid(
      columns: (1fr, auto, auto), column-gutter: 0.6cm,
      lines.filter(it => it not in (none, "")).join("\n"),
      stamp,
      text(weight: "bold", fill: deep, counter(page).display("1")),
    )
  },
)

#show heading: set text(fill: deep)
#show heading: set par(leading: 0.4em)
#show heading: set block(sticky: true)
#let is-long = has-cover or data.contents != none
#show heading.where(level: 1): set text(size: if is-long { 21pt } else { 17pt }, weight: "bold", tracking: -0.2pt)
#show heading.where(level: 1): set block(above: if is-long { 1.2cm } else { 0.8cm }, below: if is-long { 0.55cm } else { 0.4cm })
#show heading.where(level: 2): set text(size: 14.5pt)
#show heading.where(level: 2): it => block(
  sticky: true, width: 100%, above: 0.9cm, below: 0.5cm, stroke: (left: 3pt + own), inset: (left: 0.35cm, y: 3pt), it,
)
#show heading.where(level: 3): set text(size: 13.5pt, fill: deep)
#show heading.where(level: 3): set block(above: 0.7cm, below: 0.35cm)
#show heading.where(level: 4): set text(size: 12.5pt, weight: "bold", fill: deep)
#show heading.where(level: 4): set block(above: 0.55cm, below: 0.3cm)

// A square of the cover's pattern: its ground, then a disc or the quarter of one around a corner.
#let square-side = 21cm / 6
#let square(ground, fill, shape) = box(width: square-side, height: square-side, fill: ground, clip: true, {
  if shape == "disc" { place(center + horizon, circle(radius: square-side * 0.3, fill: fill)) }
  if type(shape) == array {
    place(dx: (shape.at(0) - 1) * square-side, dy: (shape.at(1) - 1) * square-side, circle(radius: square-side, fill: fill))
  }
})
// Its last rows, of three.
#let pattern(rows) = {
  let (dark, mid, pale) = (deep.darken(28%), deep.lighten(25%), own.lighten(72%))
  let bright = if own == deep { own.lighten(48%) } else { own }
  let blank = (none, none, none)
  let squares = (
    blank, blank, blank, blank, (none, dark, (1, 1)), (mid, pale, "disc"),
    blank, blank, (none, dark, (1, 1)), (none, bright, (0, 1)), (pale, deep, (1, 0)), (dark, bright, (0, 0)),
    (none, mid, (1, 1)), (dark, bright, "disc"), (mid, pale, (1, 0)), (dark, mid, (0, 0)), (bright, dark, (1, 1)), (mid, pale, (0, 1)),
  )
  grid(columns: 6, ..squares.slice(6 * (3 - rows)).map(each => square(..each)))
}

// The details, then the pattern down to the edge of the page. It needs room for one row, of which the margin holds a part.
#let contact(it) = {
  set text(fill: white)
  set par(leading: 0.5em, spacing: 0.65em)
  show heading: set text(fill: white, size: 21pt)
  show heading: set block(below: 0.6cm)
  let details = {
    heading(level: 1, it.title)
    grid(
      columns: (1fr, 1fr), column-gutter: 0.7cm,
      { par(text(size: 14pt, weight: "bold", it.name)); small(..it.address, size: 12pt, fill: white) },
      for each in it.lines {
        par(text(size: 12pt, weight: "semibold", if each.link == none { each.text } else { link(each.link, underline(offset: 2pt, each.text)) }))
      },
    )
  }
  let inset = (top: 1.1cm, bottom: square-side - bottom-margin + 0.9cm)
  block(breakable: false, width: 100%, above: 1cm, below: 0pt, fill: deep, outset: (x: margin, bottom: 1pt), inset: inset, details)
  block(width: 100%, height: 1fr, above: 0pt, fill: deep, outset: (x: margin, bottom: bottom-margin), layout(size => {
    let rows = calc.min(3, 1 + calc.floor(size.height / square-side))
    place(top, dx: -margin, dy: size.height + bottom-margin - rows * square-side, pdf.artifact(box(width: 21cm, pattern(rows))))
  }))
}

#let logo(scale) = pdf.artifact(image(bytes(letterhead.logo.bytes), format: "png", width: letterhead.logo.width * scale * 1pt))
#let qr-code(width) = image(bytes(data.coverQr), format: "svg", width: width, alt: "QR code")

#let cover-height = 24.2cm
#let cover-top = 2.4cm
#let picture-height = 14cm
#let cover() = page(
  margin: (x: margin, top: cover-top, bottom: 1cm),
  footer: none,
  background: place(top, block(width: 100%, height: cover-height, fill: deep, if cover-picture == none { place(bottom, pattern(3)) })),
  {
    block(width: 100%, height: cover-height - cover-top, below: 0pt, {
      set text(fill: white)
      set par(leading: 0.35em)
      if cover-picture != none {
        place(dx: -margin, dy: -cover-top, box(width: 21cm, height: picture-height, clip: true, photo(cover-picture, width: 21cm, height: picture-height, fit: "cover")))
        place(right, dy: picture-height - cover-top + 0.3cm, small(cover-picture.credit, size: 7.5pt, fill: white))
        v(picture-height - cover-top + 1.5cm)
      }
      let length = data.title.clusters().len()
      show title: set text(size: if length > 130 { 18pt } else if length > 60 { 27pt } else { 40pt }, weight: "bold")
      show title: set block(above: 0.9cm, below: 0.9cm)
      par(text(size: if data.subtitle.len() > 70 { 14pt } else { 18pt }, weight: "semibold", data.subtitle))
      title(data.title)
      small(data.coverText, size: 14pt, fill: white)
    })
    set par(leading: 0.45em, spacing: 0.6em)
    let issuer = { small(letterhead.above); par(text(size: 13pt, weight: "bold", letterhead.name)); small(letterhead.details, size: 8.5pt) }
    let details = align(right, { if stamp != none { par(stamp) }; small(..data.meta) })
    if "coverQr" in data { details = grid(columns: (1fr, 3.6cm), align: horizon, details, qr-code(100%)) }
    let before = if letterhead.logo == none { () } else { (logo(1.15),) }
    v(1fr)
    grid(columns: (..before.map(_ => auto), 1fr, 6.5cm), column-gutter: 0.5cm, align: horizon, ..before, issuer, details)
    v(1fr)
  },
)

// In place of a cover: the issuer and the title on a band, with the photograph beside them.
#let band() = {
  show title: set text(size: if data.title.len() > 32 { 22pt } else { 30pt }, weight: "bold")
  show title: set block(above: 0.45cm, below: 0.45cm)
  set text(fill: white)
  set par(leading: 0.4em, spacing: 0.55em)
  let cells = (
    { par(text(size: 13pt, weight: "semibold", data.subtitle)); title(data.title); small(status, data.coverText, ..data.meta, fill: white) },
    if letterhead.logo != none { box(fill: white, radius: 4pt, inset: 6pt, logo(0.8)) },
    if "coverQr" in data { qr-code(3cm) },
    if cover-picture != none {
      photo(cover-picture, width: 5.4cm, height: 3.6cm, fit: "cover")
      block(width: 5.4cm, above: 0.15cm, small(cover-picture.credit, size: 7pt, fill: white))
    },
  ).filter(it => it != none)
  v(-0.7cm)
  block(width: 100%, fill: deep, outset: (x: margin, top: 1.4cm), inset: (bottom: 0.7cm), below: 0.7cm,
    grid(columns: (1fr, ..(auto,) * (cells.len() - 1)), column-gutter: 0.5cm, align: horizon, ..cells))
}

#let draw(it) = {
  set text(lang: it.at("lang", default: data.lang))
  if it.kind == "heading" and it.level == 1 { place.flush() }
  let sticky = "sticky" in it
  if sticky and it.kind == "runs" { block(sticky: true, draw-text(it)) } else { draw-text(it) }
  if it.kind in ("paragraph", "note") { paragraphs(it.text, sticky: sticky) }
  if it.kind == "muted" { set text(size: 9.5pt, fill: soft); set par(leading: 0.55em); paragraphs(it.text, sticky: sticky) }
  if it.kind == "lead" { set text(size: 12.5pt) if it.text.len() <= 700; set par(leading: 0.55em, spacing: 0.95em); paragraphs(it.text) }
  if it.kind == "list" { list(..it.items.map(item => text(item))) }
  if it.kind == "facts" { terms(..it.rows.map(row => terms.item(text(row.label), text(row.value)))) }
  if it.kind == "quote" { block(stroke: (left: 2pt + line-colour), inset: (left: 0.4cm, y: 2pt), emph(it.text)) }
  if it.kind == "hash" { block(breakable: false, above: 0.9cm, small(it.label + "\n" + it.value, size: 8.5pt)) }
  if it.kind == "writtenTable" {
    if it.caption != "" { block(sticky: true, above: 0.7cm, par(leading: 0.45em, text(size: 11.5pt, weight: "bold", fill: deep, it.caption)), below: 0pt) }
    written-table(it)
  }
  if it.kind == "writtenPicture" { written-picture(it) }
  if it.kind == "pictureRow" { picture-row(it) }
  if it.kind == "foreword" { foreword(it) }
  if it.kind == "stories" { stories(it.items) }
  if it.kind == "notes" { notes(it.groups) }
  if it.kind == "contact" { contact(it) }
  if it.kind == "block" { draw-block(it) }
  if it.kind == "row" { block-row(it) }
  if it.kind == "panels" { block(above: 0.6cm, panels(it.panels)) }
}

#if has-cover { cover() } else { band() }
#{
  // Below a band, the opening is a summary, whose headings are not chapters.
  set heading(outlined: has-cover, bookmarked: true)
  show heading.where(level: 1): set text(size: 15pt) if not has-cover
  show heading.where(level: 1): set block(above: 0.7cm, below: 0.35cm)
  for it in data.opening { draw(it) }
}
#if data.contents != none {
  show heading: set text(size: 14pt)
  show outline.entry: set block(above: 0.27cm)
  set outline.entry(fill: repeat(gap: 2pt, text(fill: line-colour.darken(20%), ".")))
  set text(size: 10.5pt)
  block(breakable: data.blocks.filter(it => it.kind == "heading" and it.level <= data.contentsDepth).len() > 16, above: 1cm, outline(title: data.contents, depth: data.contentsDepth))
}
#for it in with-captions(data.blocks) { draw(it) }
