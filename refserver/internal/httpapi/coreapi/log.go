package coreapi

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/wire"
)

func coreLogLevel(c call) (any, error) { return web.TextBody("200"), c.Params.LogLevel() }

func v2CoreLog(c call) (any, error) {
	err := c.logBody("com.alibaba.nacos.common.model.RestResult<java.lang.Void> com.alibaba.nacos.core.controller.v2.CoreOpsV2Controller.updateLog")
	return c.Rest(nil), err
}

// logBody reads the log level in a body. It fails if the body has no name of a logger.
func (c call) logBody(controller string) error {
	var body struct {
		Name  *wire.Text `json:"logName"`
		Level wire.Text  `json:"logLevel"`
	}
	if err := c.ReadBody(c.signature(controller, logShape), logShape, &body); err != nil {
		return err
	}
	if err := cmp.Or(c.needs("Log name", orEmpty(body.Name)), c.needs("Log level", body.Level)); err != nil {
		return err
	}
	if body.Name == nil {
		return web.Unexpected(`Cannot invoke "String.hashCode()" because "<local2>" is null`)
	}
	return nil
}

func orEmpty(text *wire.Text) wire.Text {
	if text == nil {
		return ""
	}
	return *text
}

func v1Guide(c call) (any, error) { return c.Rest(consolePages), nil }

// v1Announcement is null for languages without an announcement.
func v1Announcement(c call) (any, error) {
	switch c.Params.Or("language", "zh-CN") {
	case "zh-CN", "":
		return c.Rest(announcementZH), nil
	case "en-US":
		return c.Rest(announcementEN), nil
	}
	return c.Rest(nil), nil
}
